package org.candour.web.policy;

import java.util.List;
import java.util.Map;
import org.candour.criteria.Value;
import org.candour.journal.Entry;
import org.candour.journal.Happening.PolicyApproved;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.time.Civil;

/** Describes the responses to a version that was sent for approval: who responded, when and why. */
public final class Answered {
  private Answered() {}

  /**
   * Returns one sentence for each response.
   *
   * @param names display names by person id
   */
  public static List<String> all(List<Entry> answers, Map<String, String> names) {
    return answers.stream().map(entry -> says(entry, names)).toList();
  }

  private static String says(Entry entry, Map<String, String> names) {
    String by = entry.stamp().by().person().value();
    String did =
        entry.what() instanceof PolicyApproved
            ? " approved it on "
            : entry.what() instanceof PolicyReturned
                ? " returned it to be changed on "
                : " withdrew it on ";
    String says =
        names.getOrDefault(by, by) + did + Civil.words(Civil.dayOf(entry.stamp().recorded()));
    return entry.what() instanceof PolicyApproved ? says + "." : says + ": “" + why(entry) + "”";
  }

  private static String why(Entry entry) {
    return entry
        .what()
        .answers()
        .getOrDefault(PolicyReturned.REASON, new Value.Erased())
        .open()
        .words();
  }
}
