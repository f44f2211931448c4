package org.candour.engine.people;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.PersonEvent.HowToReach;
import org.candour.domain.tenancy.PersonId;

/**
 * A person's contact details.
 *
 * @param telephone the number as entered
 * @param cover who covers for them; empty if any part of that is unknown or erased
 */
public record ContactDetails(Optional<String> telephone, Optional<CoverPeriod> cover) {
  private static final Pattern NUMBER =
      Pattern.compile("\\+?[0-9() ./-]{5,30}((ext|x|extension)\\.? ?[0-9]{1,8})?");
  private static final int DIGITS = 5;

  static ContactDetails of(Map<String, Value> answers) {
    return new ContactDetails(
        text(answers, HowToReach.TELEPHONE),
        text(answers, HowToReach.COVERED_BY)
            .flatMap(PersonId::of)
            .flatMap(
                by ->
                    day(answers, HowToReach.COVERED_FROM)
                        .flatMap(
                            from ->
                                day(answers, HowToReach.COVERED_UNTIL)
                                    .map(until -> new CoverPeriod(by, from, until)))));
  }

  private static Optional<String> text(Map<String, Value> answers, String id) {
    return Optional.ofNullable(answers.get(id))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(text -> ((Value.Text) text).text());
  }

  private static Optional<LocalDate> day(Map<String, Value> answers, String id) {
    return Optional.ofNullable(answers.get(id)).flatMap(Value::moment).map(when -> when.day());
  }

  /** Returns whether the text is a plausible telephone number. */
  public static boolean isTelephoneNumber(String text) {
    return NUMBER.matcher(text).matches()
        && text.chars().filter(Character::isDigit).count() >= DIGITS;
  }
}
