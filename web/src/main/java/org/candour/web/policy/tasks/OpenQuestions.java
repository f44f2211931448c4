package org.candour.web.policy.tasks;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.policy.SetupTaskState;
import org.candour.config.form.RuleDefaults;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.rule.Rule;
import org.candour.proof.ByteString;
import org.candour.web.common.RuleLink;

/**
 * What a policy leaves open: the choices that it does not make, and the interpretations taken where
 * its sources are unclear. Each is identified by the hash of its sentence, so a reworded one is
 * raised again.
 */
public record OpenQuestions(List<Question> notSet, List<Question> readings) {
  /**
   * One open question.
   *
   * @param about the policy section that it belongs to
   * @param place its URL fragment on the policy page
   * @param at the path at which it is edited
   * @param by the rule that its sentence is based on
   * @param rule the rule being interpreted; empty for a choice that was not made
   */
  public record Question(
      String about,
      String message,
      String place,
      String at,
      String by,
      String rule,
      ByteString sentence) {
    static Question of(
        String about, String message, String place, String at, String by, String rule) {
      return new Question(
          about, message, place, at, by, rule, SetupTaskState.sentenceHash(about, message));
    }

    /** Returns the hash in hexadecimal, for use in a form. */
    public String id() {
      return sentence.hex();
    }
  }

  /** Returns a policy's open questions, except those already reviewed and left as they are. */
  public static OpenQuestions of(PlainPolicy policy, Set<ByteString> dismissed) {
    return new OpenQuestions(
        without(policy.chapters().stream().flatMap(OpenQuestions::notSetQuestions), dismissed),
        without(
            policy.rulesToConfirm().stream().map(rule -> interpretationQuestion(policy, rule)),
            dismissed));
  }

  Stream<Question> all() {
    return Stream.concat(notSet.stream(), readings.stream());
  }

  public int count() {
    return notSet.size() + readings.size();
  }

  private static List<Question> without(Stream<Question> all, Set<ByteString> dismissed) {
    return all.filter(question -> !dismissed.contains(question.sentence())).distinct().toList();
  }

  private static Stream<Question> notSetQuestions(PolicyChapter chapter) {
    return Stream.concat(
        chapter.clauses().stream().flatMap(clause -> notSetQuestions(chapter, clause)),
        chapter.chapters().stream().flatMap(OpenQuestions::notSetQuestions));
  }

  private static Stream<Question> notSetQuestions(PolicyChapter chapter, PolicyClause clause) {
    return clause.statements().stream()
        .filter(policyStatement -> isOpenChoice(clause, policyStatement))
        .map(
            policyStatement ->
                new Question(
                    chapter.title() + ": " + policyStatement.topic(),
                    policyStatement.message(),
                    "#" + chapter.id(),
                    policyStatement.at(),
                    clause.rule().id().value(),
                    "",
                    NotSetKey.of(chapter, policyStatement)));
  }

  /**
   * "No deadline" is an answer. So is whatever an author left unset on the form that added a step
   * or panel, or the list would grow with every addition. A route for disagreements is asked for
   * when one happens.
   */
  private static boolean isOpenChoice(PolicyClause clause, PolicyStatement statement) {
    return statement.silent()
        && !statement.at().endsWith(".limits")
        && !statement.at().endsWith(".if they disagree")
        && !RuleDefaults.isOwn(clause.rule().id().value());
  }

  private static Question interpretationQuestion(PlainPolicy policy, Rule rule) {
    return Question.of(
        rule.text(),
        rule.assumed().orElse(""),
        RuleLink.to(rule.id().value()),
        policy
            .clauses()
            .filter(clause -> clause.rule().equals(rule) || clause.additionalRules().contains(rule))
            .flatMap(clause -> clause.statements().stream())
            .findFirst()
            .map(PolicyStatement::at)
            .orElse(""),
        rule.id().value(),
        rule.id().value());
  }
}
