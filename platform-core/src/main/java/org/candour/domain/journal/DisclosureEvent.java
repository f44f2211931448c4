package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event about text that the disclosure check matched. It occurs in the journal that holds the
 * text.
 */
public sealed interface DisclosureEvent extends JournalEvent {
  /**
   * A person confirmed that what matched can be shared. The answer gives their reason.
   *
   * @param entries the sequence numbers of the entries that hold or share the text
   * @param positions a hash of where each match is, so that a later match is not covered
   */
  @Stored("matches-confirmed")
  record MatchesConfirmed(List<Long> entries, List<Integer> positions, Map<String, Value> answers)
      implements DisclosureEvent {
    public static final String REASON = "sharing-reason";

    public MatchesConfirmed {
      entries = List.copyOf(entries);
      positions = List.copyOf(positions);
      answers = Map.copyOf(answers);
    }
  }
}
