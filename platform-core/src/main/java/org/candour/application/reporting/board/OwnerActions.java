package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reporting.late.LateItem;
import org.candour.domain.body.Organisation;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.engine.tasks.Task.Standing;

/** Words one organisation's actions that are late, postponed or dropped. */
record OwnerActions(String owner, List<LateItem.Line> actions) {

  SummaryLine line() {
    List<LateItem.Line> unsigned = standing(Standing.AWAITING_SIGN_OFF);
    List<LateItem.Line> overdue =
        Stream.concat(standing(Standing.OVERDUE).stream(), unsigned.stream()).toList();
    List<LateItem.Line> postponed = standing(Standing.POSTPONED);
    int dropped = standing(Standing.DROPPED).size();

    if (!overdue.isEmpty()) {
      return new SummaryLine(
          "",
          date(Plural.choose(overdue.size(), "Was due ", "Oldest due "), overdue),
          subject(overdue.size()),
          Plural.choose(overdue.size(), "is", "are") + " overdue.",
          (awaitingSignOff(unsigned.size(), overdue.size())
                  + morePostponed(postponed)
                  + moreDropped(dropped))
              .strip(),
          true);
    }
    if (!postponed.isEmpty()) {
      return new SummaryLine(
          "",
          date("First due ", postponed),
          subject(postponed.size()),
          Plural.choose(postponed.size(), "is", "are") + " postponed,",
          until(postponed) + moreDropped(dropped),
          false);
    }
    return new SummaryLine(
        "",
        date("First due ", actions),
        subject(dropped),
        Plural.choose(dropped, "was", "were") + " closed",
        "without being completed.",
        false);
  }

  /** An owner's name can be singular or plural, so no verb has to agree with it. */
  private String subject(int number) {
    return Plural.count(number, "action")
        + " owned by "
        + (owner.equals(Organisation.OTHERS) ? Sentence.uncapitalise(owner) : owner);
  }

  private static String awaitingSignOff(int unsigned, int overdue) {
    if (unsigned == 0) {
      return "";
    }
    return (overdue == 1 ? "It" : "Of these, " + unsigned)
        + Plural.choose(
            unsigned, " is reported as done and awaits", " are reported as done and await")
        + " sign-off.";
  }

  private static String morePostponed(List<LateItem.Line> postponed) {
    return postponed.isEmpty()
        ? ""
        : " "
            + postponed.size()
            + " more "
            + Plural.choose(postponed.size(), "is", "are")
            + " postponed, "
            + until(postponed);
  }

  private static String moreDropped(int dropped) {
    return dropped == 0
        ? ""
        : " "
            + dropped
            + " more "
            + Plural.choose(dropped, "was", "were")
            + " closed without being completed.";
  }

  private static String until(List<LateItem.Line> postponed) {
    List<LocalDate> days =
        postponed.stream()
            .flatMap(action -> action.dates().stream())
            .map(DueDates::current)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    return (days.size() == 1 ? "to " : "the latest to ") + Sentence.day(days.get(0)) + ".";
  }

  private static String date(String label, List<LateItem.Line> some) {
    return some.stream()
        .flatMap(action -> action.first().stream())
        .min(Comparator.naturalOrder())
        .map(day -> label + LateBlocks.shortDate(day))
        .orElse("");
  }

  private List<LateItem.Line> standing(Standing standing) {
    return actions.stream().filter(action -> action.standing() == standing).toList();
  }
}
