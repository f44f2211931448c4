package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event that erases personal values. It can occur in any journal. */
public sealed interface ErasureEvent extends JournalEvent {
  /**
   * One erased personal value.
   *
   * @param place the sequence number of the entry that holds its hash
   * @param field the id of the answer
   * @param value the id of the value
   */
  @Stored
  record Erasure(long place, String field, String value) {}

  /**
   * Personal values of this journal were lawfully and permanently erased. The answers give the
   * reason and can be erased in turn.
   */
  @Stored("values-erased")
  record ValuesErased(List<Erasure> erased, Map<String, Value> answers) implements ErasureEvent {
    /**
     * The answer that counts the drafts erased with them. Drafts are stored outside the journal.
     */
    public static final String DRAFTS = "drafts-erased";

    public ValuesErased {
      erased = List.copyOf(erased);
      answers = Map.copyOf(answers);
    }
  }
}
