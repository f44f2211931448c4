package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event about other processes that concern a case, such as a police investigation. */
public sealed interface ProceedingsEvent extends JournalEvent {

  /** The business unit said how one of them stands. Earlier answers stay, with their dates. */
  @Stored("proceedings-updated")
  record ProceedingsUpdated(Map<String, Value> answers) implements ProceedingsEvent {
    public static final String NAME = "proceedings-title";
    public static final String POSITION = "proceedings-position";
    public static final String CONTACT = "proceedings-contact";
    public static final String TELEPHONE = "proceedings-telephone";

    public ProceedingsUpdated {
      answers = Map.copyOf(answers);
    }
  }
}
