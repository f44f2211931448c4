package org.candour.web.work.worklist;

import java.util.Locale;
import org.candour.domain.rule.Plural;

/** Formats the counts on the home page. */
final class Counts {
  private Counts() {}

  /** Formats a count that stopped just above a cap, such as "more than 1,000". */
  static String capped(long count, long cap) {
    return (count > cap ? "more than " : "")
        + String.format(Locale.UK, "%,d", Math.min(count, cap));
  }

  /** Formats as "1 task" or "2 tasks". */
  static String of(long count, String noun) {
    return of(count, Long.MAX_VALUE, noun);
  }

  static String of(long count, long cap, String noun) {
    return capped(count, cap) + " " + Plural.choose(count, noun, noun + "s");
  }
}
