package org.candour.application.common.store.minutes;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.MeetingRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Stores draft minutes until they are sent, section by section so that several people can edit
 * them.
 */
public interface DraftMinutesRepository {
  /** Returns all draft sections of one meeting's minutes. */
  List<MinutesTextRow> of(PartnershipId partnership, String body, String meeting);

  /**
   * Inserts a section, or replaces its previous version (optimistic locking).
   *
   * @return false if the previous version was no longer current
   */
  boolean put(PartnershipId partnership, MinutesTextRow row);

  /** Deletes the draft of a section. */
  boolean remove(PartnershipId partnership, String body, String meeting, String part);

  /** Assigns the minutes to a person, or clears the assignment if empty. */
  void assignTo(PartnershipId partnership, String body, String meeting, Optional<PersonId> person);

  /** Lists the meetings whose minutes are assigned to a person, earliest first. */
  List<MeetingRow> assignedTo(PartnershipId partnership, PersonId person);
}
