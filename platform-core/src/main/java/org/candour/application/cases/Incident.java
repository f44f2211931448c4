package org.candour.application.cases;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.referrals.CaseReferral;

/** What a case records about the death or harm. */
public record Incident(Facts facts) {

  /**
   * The referrer's account.
   *
   * @param question the question that it answers; empty if that asks simply what happened
   */
  public record Account(String id, String question, String text) {}

  public boolean wasDeath() {
    return facts.isYes(Meaning.SUBJECT_DIED);
  }

  /** Returns "Death" or "Serious harm", if either is recorded. */
  public Optional<String> harm() {
    if (wasDeath()) {
      return Optional.of("Death");
    }
    return facts.isYes(Meaning.SUBJECT_HARMED) ? Optional.of("Serious harm") : Optional.empty();
  }

  /** Returns the date of the incident, in full or in part. It is never a date of death. */
  public Optional<Value> date() {
    return facts.dateOf(Meaning.INCIDENT_DATE);
  }

  /** Returns the account in a referral's answers, or else its first narrative answer. */
  public static Optional<Account> account(
      CaseView view, ReviewStatus review, CaseReferral referral) {
    Map<String, Value> given = new HashMap<>(referral.facts());
    given.putAll(referral.answers());
    boolean openedCase = referral.opened(view.assessment().reviews().get(0));
    Facts answers =
        new Facts(given).with(openedCase ? view.assessment().facts().values() : Map.of());
    return Stream.concat(
            referral.questions(review.type()),
            view.framework().facts().values().stream().filter(Incident::isAccount))
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .filter(field -> answers.of(field.id()) instanceof Value.Text)
        .min(Comparator.comparing(field -> !isAccount(field)))
        .map(
            field ->
                new Account(
                    field.id(),
                    isAccount(field) ? "" : field.label(),
                    field.displayText(answers.of(field.id()))));
  }

  private static boolean isAccount(Field field) {
    return field.meaning() == Meaning.ACCOUNT;
  }
}
