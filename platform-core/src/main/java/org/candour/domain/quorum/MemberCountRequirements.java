package org.candour.domain.quorum;

import java.util.List;
import org.candour.domain.rule.Plural;

/** Builds quorum requirements for a number of members. */
final class MemberCountRequirements {
  private MemberCountRequirements() {}

  /**
   * Builds the requirement for this many members.
   *
   * @param qualifier the qualifier following "members", such as "from the police"; empty for any
   */
  static QuorumRequirement need(int needed, List<CountedPerson> here, String qualifier) {
    int count = here.size();
    String label = members(needed) + qualifier;
    String message =
        count < needed
            ? count
                + " of the "
                + members(needed)
                + " needed"
                + qualifier
                + Plural.choose(count, " is present.", " are present.")
            : members(count)
                + qualifier
                + Plural.choose(count, " is present; ", " are present; ")
                + needed
                + " needed.";
    List<String> names = Headcount.names(here.stream());
    return new QuorumRequirement(
        label, needed, count, names, message, more(needed - count) + qualifier, false);
  }

  static String members(int count) {
    return Plural.count(count, "member");
  }

  private static String more(int count) {
    return Plural.count(count, "more member");
  }
}
