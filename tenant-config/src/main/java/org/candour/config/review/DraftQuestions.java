package org.candour.config.review;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.config.tree.PolicyPath;

/** The open questions about a draft, and the texts that result from answering them. */
public final class DraftQuestions {
  /** The longest reason or wording that an answer can give. */
  public static final int MAX_TEXT = 2000;

  private static final String NATIONAL_RULES = "national rules";

  private final List<Prompt> prompts;

  private DraftQuestions(Stream<Prompt> prompts) {
    this.prompts = prompts.toList();
  }

  public static DraftQuestions none() {
    return new DraftQuestions(Stream.empty());
  }

  /** Returns the questions about a whole draft. */
  public static DraftQuestions about(DraftComparison comparison) {
    return new DraftQuestions(PolicyPrompts.of(comparison).stream());
  }

  /** Returns whether an edit touches a section that has a rule. No other can raise a question. */
  public static boolean concernsRule(String before, String after) {
    Optional<YamlLayout> was = YamlLayout.of(before);
    Optional<YamlLayout> now = YamlLayout.of(after);
    if (was.isEmpty() || now.isEmpty()) {
      return false;
    }
    PolicyPath edited = was.get().difference(now.get());
    return edited.isRoot()
        || edited.isWithin(NATIONAL_RULES)
        || Stream.concat(was.get().paths().stream(), now.get().paths().stream())
            .filter(path -> path.endsWith(".rule"))
            .map(path -> PolicyPath.of(path).parent())
            .anyMatch(section -> edited.isWithin(section) || section.isWithin(edited));
  }

  /** Returns the questions that one save has raised. */
  public static DraftQuestions raisedBy(ParsedDraft base, ParsedDraft before, ParsedDraft after) {
    List<Prompt> now = prompts(base, after);
    List<List<Object>> known =
        now.isEmpty()
            ? List.of()
            : prompts(base, before).stream().map(DraftQuestions::identity).toList();
    return new DraftQuestions(now.stream().filter(prompt -> !known.contains(identity(prompt))));
  }

  private static List<Prompt> prompts(ParsedDraft base, ParsedDraft draft) {
    return DraftComparison.of(base, draft).map(PolicyPrompts::of).orElse(List.of());
  }

  private static List<Object> identity(Prompt prompt) {
    return List.of(
        prompt.question().id(), prompt.question().text(), prompt.question().details().size());
  }

  /**
   * Returns these questions, followed by one on the reach of each shared rule's new wording.
   *
   * @param detached the path of each section that got its own rule, by the shared rule's id
   */
  public DraftQuestions withSharedRules(EditablePolicy policy, Map<String, String> detached) {
    return new DraftQuestions(
        Stream.concat(
            prompts.stream(),
            detached.entrySet().stream()
                .flatMap(
                    rule ->
                        PolicyPrompts.shared(policy, rule.getKey(), rule.getValue()).stream())));
  }

  /** Returns these questions with one reason asked for all the national rules, not one for each. */
  public DraftQuestions withOneReason() {
    List<Prompt> reasons =
        prompts.stream()
            .filter(prompt -> prompt.question().kind() == DraftQuestion.Kind.NATIONAL_RULE)
            .toList();
    return reasons.size() < 2
        ? this
        : new DraftQuestions(
            Stream.concat(
                Stream.of(PolicyPrompts.together(reasons)),
                prompts.stream().filter(prompt -> !reasons.contains(prompt))));
  }

  public List<DraftQuestion> all() {
    return prompts.stream().map(Prompt::question).toList();
  }

  /** Returns what is wrong with the answers, by question id. A question can be left unanswered. */
  public Map<String, String> validate(Map<String, DraftQuestion.Answer> answers) {
    Map<String, String> errors = new LinkedHashMap<>();
    answers.forEach(
        (id, answer) -> {
          Optional<DraftQuestion> question =
              all().stream().filter(open -> open.id().equals(id)).findFirst();
          if (question.isEmpty()) {
            errors.put(id, "This is not one of the draft’s open questions");
          } else if (answer.text().length() > MAX_TEXT) {
            errors.put(id, "Use 2,000 characters or fewer");
          } else if (!answer.choice().isEmpty()
              && question.get().choices().stream()
                  .noneMatch(choice -> choice.id().equals(answer.choice()))) {
            errors.put(id, "Select one of the answers");
          }
        });
    return errors;
  }

  /** Returns the required questions that the answers leave open. */
  public List<DraftQuestion> unanswered(Map<String, DraftQuestion.Answer> answers) {
    return all().stream()
        .filter(question -> question.required() && answerTo(question, answers).isEmpty())
        .toList();
  }

  private static Optional<DraftQuestion.Answer> answerTo(
      DraftQuestion question, Map<String, DraftQuestion.Answer> answers) {
    return Optional.ofNullable(answers.get(question.id()))
        .filter(
            answer -> !(question.choices().isEmpty() ? answer.text() : answer.choice()).isEmpty());
  }

  /** Applies valid answers to the text that the questions were asked about. */
  public PolicyText apply(PolicyText policy, Map<String, DraftQuestion.Answer> answers) {
    String text = policy.text();
    for (Prompt prompt : prompts) {
      Optional<DraftQuestion.Answer> answer = answerTo(prompt.question(), answers);
      if (answer.isPresent()) {
        text = prompt.edit().apply(text, answer.get());
      }
    }
    return new PolicyText(text, policy.examples());
  }
}
