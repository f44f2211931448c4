package org.candour.application.common.imports;

import static org.candour.application.common.imports.ImportRow.quote;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.people.WorkEmailAddress;

/** Reads names, email addresses and telephone numbers. An invalid one is discarded. */
public final class ContactCells {
  public static final ImportColumn SURNAME =
      ImportColumn.optional("surname", "Surname", "last name", "family name");

  private ContactCells() {}

  /** Returns a person's name, with their surname if that has a column of its own. */
  public static String fullName(ImportRow row, String column) {
    String name = row.line(column);
    String surname = row.line(SURNAME.id());
    String full = name.endsWith(" " + surname) ? name : (name + " " + surname).strip();
    if (!Stream.of(name, surname).allMatch(ContactCells::isOnlyName)) {
      row.doubt(quote(full) + " may hold a note as well as a name");
    }
    return full;
  }

  public static Optional<String> email(ImportRow row, String column) {
    return checked(
        row,
        column,
        WorkEmailAddress.extract(row.line(column)),
        WorkEmailAddress::isValid,
        " is not one email address, like name@example.org.");
  }

  public static Optional<String> telephone(ImportRow row, String column) {
    String number = row.line(column);
    if (number.matches("[1-9]\\d{9}")) {
      row.guess(column, "A 0 is added to the telephone number, because spreadsheets drop it.");
      return Optional.of("0" + number);
    }
    return checked(
        row,
        column,
        number,
        ContactDetails::isTelephoneNumber,
        " is not a telephone number, like 01632 960 001.");
  }

  private static Optional<String> checked(
      ImportRow row, String column, String text, Predicate<String> valid, String problem) {
    if (valid.test(text)) {
      return Optional.of(text);
    }
    if (!row.line(column).isEmpty()) {
      row.discard(column, quote(row.line(column)) + problem);
    }
    return Optional.empty();
  }

  /** A note stands out from a name by its punctuation or its capitals. */
  private static boolean isOnlyName(String text) {
    List<String> words = List.of(text.split(" ", -1));
    return text.isEmpty()
        || (words.stream().allMatch(word -> word.matches("[\\p{L}\\d][\\p{L}\\p{M}\\d'’.,-]*"))
            && words.stream()
                    .filter(word -> word.matches("\\p{L}{2,}"))
                    .map(word -> word.matches("\\p{Ll}+|\\p{Lu}+"))
                    .distinct()
                    .count()
                < 2);
  }
}
