package org.candour.engine.people;

import java.net.IDN;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates email addresses against what mail servers accept. Non-ASCII characters are allowed only
 * in the domain, because many servers reject them in the local part.
 */
public final class WorkEmailAddress {
  /** The validation message. */
  public static final String WRONG =
      "Enter an email address in the correct format, like name@example.org.";

  private static final int MAX_LENGTH = 254;
  private static final Pattern LOCAL_PART =
      Pattern.compile("[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+(\\.[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+)*");
  private static final Pattern DOMAIN =
      Pattern.compile("([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?\\.)+[A-Za-z0-9-]*[A-Za-z0-9]");
  private static final int MAX_LOCAL_PART_LENGTH = 64;
  private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");

  /**
   * Matches the display-name form {@code Ann Carter <ann@example.org>}, or a {@code mailto:} link.
   */
  private static final Pattern WITH_NAME = Pattern.compile("(?:[^<>]*<|mailto:)([^<>]*?)>?[;,.]?");

  /** What follows an address that was copied from a list of them. */
  private static final Pattern SEPARATOR = Pattern.compile("(?<=.)[;,]$");

  private WorkEmailAddress() {}

  /**
   * Extracts the address from pasted text, without surrounding spaces, a display name or a closing
   * separator. An apostrophe that a word processor has curled is made straight again.
   */
  public static String extract(String typed) {
    String text = SEPARATOR.matcher(typed.strip()).replaceFirst("").strip();
    Matcher named = WITH_NAME.matcher(text);
    return (named.matches() ? named.group(1).strip() : text).replaceAll("[‘’]", "'");
  }

  /** Returns whether the text is a valid address. */
  public static boolean isValid(String text) {
    int at = text.lastIndexOf('@');
    return at > 0
        && at <= MAX_LOCAL_PART_LENGTH
        && text.length() <= MAX_LENGTH
        && LOCAL_PART.matcher(text.substring(0, at)).matches()
        && DOMAIN.matcher(ascii(text.substring(at + 1))).matches();
  }

  /**
   * Whether two addresses are equal, ignoring the case of ASCII letters only. Unicode case folding
   * would equate different mailboxes: it maps the Kelvin sign to "k" and a dotless i to "I".
   */
  public static boolean same(String first, String second) {
    return lowerCaseAscii(first).equals(lowerCaseAscii(second));
  }

  private static String lowerCaseAscii(String text) {
    return CAPITALS.matcher(text).replaceAll(run -> run.group().toLowerCase(Locale.ROOT));
  }

  private static String ascii(String domain) {
    try {
      return IDN.toASCII(domain);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
