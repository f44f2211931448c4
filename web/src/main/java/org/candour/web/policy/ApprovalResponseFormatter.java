package org.candour.web.policy;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.tenancy.PersonNames;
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
    String name = PersonNames.nameOf(names, entry.metadata().by().person());
    String day = LondonTime.format(LondonTime.dayOf(entry.metadata().recorded()));
    if (entry.event() instanceof PolicyApproved) {
      return name + " approved it on " + day + ".";
    }
    String action =
        entry.event() instanceof PolicyReturned
            ? " returned it for changes on "
            : " withdrew it on ";
    return name + action + day + ": “" + reason(entry) + "”";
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
