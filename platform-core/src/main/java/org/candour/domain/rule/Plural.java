package org.candour.domain.rule;

import java.util.Locale;

/** Words that depend on a number. */
public final class Plural {
  private Plural() {}

  /** Returns "1 case" or "2 cases". */
  public static String count(long number, String noun) {
    return count(number, noun, noun + "s");
  }

  /** Returns "1 entry is" or "2 entries are". */
  public static String count(long number, String singular, String plural) {
    return number + " " + choose(number, singular, plural);
  }

  /** Returns "2 of 6 cases" or, out of one, "the only case" or "no case". */
  public static String share(long part, long total, String noun) {
    if (total == 1) {
      return (part == 0 ? "no " : "the only ") + noun;
    }
    return part + " of " + count(total, noun);
  }

  /** Returns "1 row" or "1,200 rows", with the digits grouped. */
  public static String groupedCount(long number, String noun) {
    return groupedCount(number, noun, noun + "s");
  }

  /** Returns "1 entry" or "1,200 entries", with the digits grouped. */
  public static String groupedCount(long number, String singular, String plural) {
    return String.format(Locale.UK, "%,d %s", number, choose(number, singular, plural));
  }

  /** Returns the form that agrees with the number, such as "is" or "are". */
  public static String choose(long number, String singular, String plural) {
    return number == 1 ? singular : plural;
  }

  /** Returns "once", "twice" or "3 times". */
  public static String times(long number) {
    return number == 2 ? "twice" : choose(number, "once", number + " times");
  }
}
