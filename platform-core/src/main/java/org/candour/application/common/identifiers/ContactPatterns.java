package org.candour.application.common.identifiers;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;

/** Recognises email addresses and telephone numbers. */
public final class ContactPatterns {
  private static final Pattern EMAIL = Pattern.compile("[\\w.+'-]{1,64}@[\\w.-]{3,200}");
  private static final Pattern TELEPHONE =
      Pattern.compile("(?<!\\d)(?:\\+44[ (]{0,2}0?|0)((?:[ ()-]{0,2}\\d){9,10})");

  private ContactPatterns() {}

  public static boolean isContactDetail(String text) {
    return EMAIL.matcher(text).matches() || TELEPHONE.matcher(text).matches();
  }

  public static Stream<String> emailsIn(String text) {
    return EMAIL.matcher(text).results().map(email -> email.group());
  }

  /** Returns each telephone number without its leading zero or country code. */
  public static Stream<String> numbersIn(String text) {
    return TELEPHONE.matcher(text).results().map(number -> number.group(1).replaceAll("\\D", ""));
  }

  /** Returns both kinds, in a form in which they can be compared. */
  public static Stream<String> in(String text) {
    return Stream.concat(
        numbersIn(text),
        emailsIn(text).map(email -> email.toLowerCase(Locale.ROOT).replaceFirst("\\.+$", "")));
  }

  /** Erases these results of {@link #in} from a text, however they are written there. */
  public static String erase(Set<String> details, String text) {
    String rest = text;
    for (Pattern pattern : List.of(EMAIL, TELEPHONE)) {
      rest =
          pattern
              .matcher(rest)
              .replaceAll(
                  found ->
                      in(found.group()).anyMatch(details::contains) ? Value.Erased.MARKER : "$0");
    }
    return rest;
  }
}
