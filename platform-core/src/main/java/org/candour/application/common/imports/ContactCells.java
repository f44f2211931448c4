package org.candour.application.common.imports;

import static org.candour.application.common.imports.ImportRow.quote;

import java.util.Optional;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.people.WorkEmailAddress;

/** Reads names, email addresses and telephone numbers. An invalid one leaves its row out. */
public final class ContactCells {
  public static final ImportColumn SURNAME =
      ImportColumn.optional("surname", "Surname", "last name", "family name");

  private ContactCells() {}

  /** Returns a person's name, with their surname if that has a column of its own. */
  public static String fullName(ImportRow row, String column) {
    String name = row.line(column);
    String surname = row.line(SURNAME.id());
    return name.endsWith(" " + surname) ? name : (name + " " + surname).strip();
  }

  private static Optional<String> optional(ImportRow row, String column) {
    return Optional.of(row.line(column))
        .filter(text -> !text.matches("(?i)|n/a|none|not known|tbc"));
  }

  public static Optional<String> email(ImportRow row, String column) {
    Optional<String> address = optional(row, column).map(WorkEmailAddress::extract);
    address
        .filter(text -> !WorkEmailAddress.isValid(text))
        .ifPresent(
            text ->
                row.reject(
                    column, quote(text) + " is not one email address, like name@example.org."));
    return address;
  }

  public static Optional<String> telephone(ImportRow row, String column) {
    Optional<String> number = optional(row, column);
    if (number.filter(text -> text.matches("[1-9]\\d{9}")).isPresent()) {
      row.guess(column, "A 0 is added to the telephone number, because spreadsheets drop it.");
      return number.map(digits -> "0" + digits);
    }
    number
        .filter(text -> !ContactDetails.isTelephoneNumber(text))
        .ifPresent(
            text ->
                row.reject(
                    column, quote(text) + " is not a telephone number, like 01632 960 001."));
    return number;
  }
}
