package org.candour.application.common.store.notes;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores private notes. No method returns a note to a user other than its author. */
public interface NoteRepository {
  /** Returns a person's notes in a case. */
  List<OwnNoteRow> of(PartnershipId partnership, String subject, PersonId person);

  /** Stores a note, replacing the previous one. An empty note deletes it. */
  void put(PartnershipId partnership, OwnNoteRow note);

  /**
   * Returns up to {@code limit} of the caller's open personal tasks in cases they have access to,
   * soonest first.
   */
  List<OwnTaskItem> tasks(PartnershipId partnership, AccessScope scope, int limit);

  /** Returns everyone's open personal tasks in cases that are due before a day, soonest first. */
  List<OwnNoteRow> everyonesTasks(PartnershipId partnership, LocalDate before);

  /** A case with the open tasks that one person has set for themselves in it. */
  record CaseWithTasks(CaseRow row, List<OwnTaskItem> ownTasks) {}

  /** Finds a case and a person's tasks in one statement, since every visit to a case needs both. */
  Optional<CaseWithTasks> withCase(PartnershipId partnership, String reference, PersonId person);

  /**
   * Deletes the notes of people who have no role on or after this day, and returns the number
   * deleted.
   */
  int deleteForLeavers(PartnershipId partnership, LocalDate day);
}
