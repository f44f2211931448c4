package org.candour.engine.people;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.tenancy.PersonId;

/**
 * A person's contact details.
 *
 * @param telephone the number as entered
 * @param away when they are away, and who covers; empty if any part of that is unknown or erased
 */
public record ContactDetails(Optional<String> telephone, Optional<AwayPeriod> away) {
  private static final Pattern NUMBER =
      Pattern.compile("(?:[+() ./-]*[0-9]){3}[\\p{L}0-9+() .,:;#/-]*");
  private static final int MAX_NUMBER_LENGTH = 60;

  static ContactDetails of(Map<String, Value> answers) {
    return new ContactDetails(text(answers, ContactDetailsSet.TELEPHONE), away(answers));
  }

  private static Optional<AwayPeriod> away(Map<String, Value> answers) {
    Optional<PersonId> by = text(answers, ContactDetailsSet.COVERED_BY).flatMap(PersonId::of);
    if (by.isEmpty() && answers.containsKey(ContactDetailsSet.COVERED_BY)) {
      return Optional.empty();
    }
    return day(answers, ContactDetailsSet.COVERED_FROM)
        .flatMap(
            from ->
                day(answers, ContactDetailsSet.COVERED_UNTIL)
                    .map(until -> new AwayPeriod(by, from, until)));
  }

  private static Optional<String> text(Map<String, Value> answers, String id) {
    return Optional.ofNullable(answers.get(id)).flatMap(Value::asText);
  }

  private static Optional<LocalDate> day(Map<String, Value> answers, String id) {
    return Optional.ofNullable(answers.get(id)).flatMap(Value::moment).map(when -> when.day());
  }

  /** Returns whether the text starts with a number to dial, as "101 ext 4432" does. */
  public static boolean isTelephoneNumber(String text) {
    return text.length() <= MAX_NUMBER_LENGTH && NUMBER.matcher(text).matches();
  }
}
