package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdits;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/** The defaults for a new rule, so that an author need only enter the setting itself. */
public final class RuleDefaults {
  /** The numbering of a partnership's own rules where no neighbouring rule suggests another. */
  public static final String OWN_SERIES = "LOCAL-00";

  /** The enforcement levels, with plain-language labels. */
  public static final List<PolicyFormOption> LEVELS =
      List.of(
          new PolicyFormOption("refuse", "The action is refused", ""),
          new PolicyFormOption(
              "refuse unless a reason is given",
              "The action is refused unless a reason is given",
              ""),
          new PolicyFormOption("warn", "The action is allowed but flagged", ""),
          new PolicyFormOption("remind", "Reminders are sent", ""),
          new PolicyFormOption("inform", "Nothing, because the rule is for information", ""));

  private static final String NATIONAL_PREFIX = "NA-";
  private static final String PLACEHOLDER = "The wording of this rule is being proposed.";
  private static final int MAX_PROPOSAL = 400;
  private static final Map<String, String> LEVEL_BY_SECTION =
      Map.of(
          "limit", "remind",
          "standing duty", "remind",
          "reminders", "remind",
          "agenda item", "remind",
          "test", "warn",
          "rule", "inform");

  private RuleDefaults() {}

  /** Returns the wording of the rule that makes a question required. */
  public static String mustAnswer(String question) {
    return "“" + question + "” must be answered.";
  }

  /** Returns the usual enforcement for a kind of section. */
  static String level(String part) {
    return LEVEL_BY_SECTION.getOrDefault(part, "refuse");
  }

  /** Returns the id whose numbering a new rule at a path continues. It is never a national one. */
  static String series(EditablePolicy policy, PolicyPath at) {
    return at.ancestry().stream()
        .flatMap(path -> policy.ruleAt(path).stream())
        .filter(id -> !id.startsWith(NATIONAL_PREFIX))
        .findFirst()
        .orElse(OWN_SERIES);
  }

  /** Returns whether a rule was numbered by the editor, in {@link #OWN_SERIES}. */
  public static boolean isOwn(String rule) {
    return rule.startsWith("LOCAL-");
  }

  /** Returns the submission with a proposed sentence, if the section needs a rule and has none. */
  static PolicyFormSubmission withSentence(
      PolicySectionForm form, PolicyFormSubmission submission) {
    boolean missing =
        form.rule().filter(rule -> rule.id().isEmpty()).isPresent()
            && submission.text(RuleForm.SAYS).isEmpty();
    if (!missing || !form.needsRule(submission)) {
      return submission;
    }
    PolicyFormSubmission marked = saying(submission, PLACEHOLDER);
    return saying(
        submission, form.validate(marked).isEmpty() ? propose(form, marked) : PLACEHOLDER);
  }

  private static PolicyFormSubmission saying(PolicyFormSubmission submission, String message) {
    return name -> name.equals(RuleForm.SAYS) ? List.of(message) : submission.all(name);
  }

  /** Proposes the sentence with which the plain-English policy describes the new setting. */
  private static String propose(PolicySectionForm form, PolicyFormSubmission marked) {
    String subject =
        Stream.of(marked.text("name"), form.policy().breadcrumb(form.at()))
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse(Sentence.capitalise(SectionNames.nameWithArticle(form.part())));
    if (form.part().equals("question")) {
      return mustAnswer(
          marked.text("name").isEmpty()
              ? form.policy().lexicon().displayName(form.at().key()).orElse(subject)
              : subject);
    }
    return ParsedDraft.of(
            YamlEdits.apply(form.policy().yaml(), form.edits(marked)), UploadContext.unknown())
        .lenientFramework()
        .stream()
        .flatMap(framework -> ParsedDraft.toPlainPolicy(framework).stream())
        .flatMap(PlainPolicy::clauses)
        .filter(clause -> clause.rule().text().equals(PLACEHOLDER))
        .flatMap(clause -> clause.statements().stream())
        .filter(statement -> !statement.silent())
        .map(statement -> PolicyStatement.joinLines(statement.lines().toList()))
        .filter(sentence -> sentence.length() <= MAX_PROPOSAL && !sentence.contains(PLACEHOLDER))
        .findFirst()
        .map(sentence -> sentence.contains(subject) ? sentence : subject + ": " + sentence)
        .orElse(Sentence.withFullStop(subject));
  }
}
