package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in a partnership's journal about its directory of named organisations. */
public sealed interface OrganisationEvent extends JournalEvent {
  /**
   * An organisation was added, or its details were replaced. The mailbox and telephone number are
   * answers, because they can identify a person and must be erasable.
   */
  @Stored("organisation-recorded")
  record OrganisationRecorded(
      String organisation,
      String agency,
      String name,
      String location,
      boolean archived,
      Map<String, Value> answers)
      implements OrganisationEvent {
    /** The answer key for the team mailbox. */
    public static final String MAILBOX = "mailbox";

    /** The answer key for the telephone number. */
    public static final String TELEPHONE = "telephone";

    public OrganisationRecorded {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new OrganisationRecorded(organisation, agency, name, location, archived, other);
    }
  }
}
