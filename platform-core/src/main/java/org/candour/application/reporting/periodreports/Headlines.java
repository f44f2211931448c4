package org.candour.application.reporting.periodreports;

import java.time.LocalDate;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/** The phrases from which a report's fixed sentences are made. */
final class Headlines {
  private Headlines() {}

  /** Returns "no reviews", "1 review" or "2 reviews". */
  static String count(long number, String noun) {
    return number == 0 ? "no " + noun + "s" : Plural.count(number, noun);
  }

  /** Returns "no reviews were", "1 review was" or "2 reviews were". */
  static String were(long number, String noun) {
    return count(number, noun) + Plural.choose(number, " was", " were");
  }

  /** Returns "2 of 3 actions", "all 3 actions", "both actions" or "the only action". */
  static String share(long part, long total, String noun) {
    if (part < total) {
      return part + " of " + Plural.count(total, noun);
    }
    return total == 2
        ? "both " + noun + "s"
        : Plural.choose(total, "the only " + noun, "all " + Plural.count(total, noun));
  }

  static String onDay(LocalDate day) {
    return "On " + LondonTime.format(day) + ", ";
  }

  static String pounds(long pence) {
    return new Value.Money(pence).displayText().replaceFirst("\\.00$", "");
  }

  /** Returns "It has", "They have" or "2 have". */
  static String have(long some, int all) {
    return some == all
        ? Plural.choose(all, "It has", "They have")
        : some + Plural.choose(some, " has", " have");
  }

  /** Returns the clause that follows a count of completed actions, if any were dropped. */
  static String dropped(int actions) {
    return actions == 0 ? "" : ", and dropped " + actions;
  }
}
