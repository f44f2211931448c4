package org.candour.application.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.FamilyFields;

/** What a case records about the death or harm. Facts and questions are recognised by their ids. */
public record Incident(Facts facts) {
  private static final Pattern DATE = Pattern.compile("incident-(on|at|date)|died-on");
  private static final Pattern DIED = Pattern.compile("(.*-)?died");
  private static final Pattern KIND = Pattern.compile("incident-(kind|type)");
  private static final Pattern HARMED = Pattern.compile("(.*-)?seriously-harmed");
  private static final Pattern ACCOUNT = Pattern.compile("what-happened|summary|circumstances");

  /**
   * The referrer's account.
   *
   * @param question the question that it answers; empty if that asks simply what happened
   */
  public record Account(String question, String text) {}

  public boolean wasDeath() {
    return isYes(DIED) || matching(KIND).anyMatch(value -> value.equals(new Value.Choice("death")));
  }

  /** Returns "Death" or "Serious harm", if either is recorded. */
  public Optional<String> harm() {
    if (wasDeath()) {
      return Optional.of("Death");
    }
    return isYes(HARMED) ? Optional.of("Serious harm") : Optional.empty();
  }

  public Optional<LocalDate> date() {
    return matching(DATE).flatMap(value -> value.moment().stream()).map(EventTime::day).findFirst();
  }

  /** Whether {@link #date} is a recorded date of death. A person can die days after an incident. */
  public boolean isDatedByDeath() {
    return facts.of(FamilyFields.DIED_ON).moment().isPresent();
  }

  /** Returns the account in a referral's answers, or else its first narrative answer. */
  public static Optional<Account> account(
      CaseView view, ReviewStatus review, Map<String, Value> referral) {
    Facts answers = new Facts(referral).with(view.assessment().facts().values());
    return Stream.concat(
            review.type().referral().questions().stream().map(PathwayQuestion::field),
            view.framework().facts().values().stream().filter(Incident::isAccount))
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .filter(field -> answers.of(field.id()) instanceof Value.Text)
        .min(Comparator.comparing(field -> !isAccount(field)))
        .map(
            field ->
                new Account(
                    isAccount(field) ? "" : field.label(),
                    field.displayText(answers.of(field.id()))));
  }

  private static boolean isAccount(Field field) {
    return ACCOUNT.matcher(field.id()).matches();
  }

  private boolean isYes(Pattern id) {
    return matching(id).anyMatch(value -> value instanceof Value.YesNo answer && answer.yes());
  }

  private Stream<Value> matching(Pattern id) {
    return facts.values().keySet().stream()
        .filter(fact -> id.matcher(fact).matches())
        .sorted()
        .map(facts::of);
  }
}
