package org.candour.web.policy;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.time.LondonTime;

/** Describes the responses to a version that was sent for approval: who responded, when and why. */
public final class ApprovalResponseFormatter {
  private ApprovalResponseFormatter() {}

  /**
   * Returns one sentence for each response.
   *
   * @param names display names by person id
   */
  public static List<String> all(List<JournalEntry> answers, Map<String, String> names) {
    return answers.stream().map(entry -> describe(entry, names)).toList();
  }

  private static String describe(JournalEntry entry, Map<String, String> names) {
    String by = entry.metadata().by().person().value();
    String did =
        entry.event() instanceof PolicyApproved
            ? " approved it on "
            : entry.event() instanceof PolicyReturned
                ? " returned it for changes on "
                : " withdrew it on ";
    String message =
        names.getOrDefault(by, by)
            + did
            + LondonTime.format(LondonTime.dayOf(entry.metadata().recorded()));
    return entry.event() instanceof PolicyApproved
        ? message + "."
        : message + ": “" + reason(entry) + "”";
  }

  private static String reason(JournalEntry entry) {
    return entry
        .event()
        .answers()
        .getOrDefault(PolicyReturned.REASON, new Value.Erased())
        .open()
        .displayText();
  }
}
