package org.candour.casework.store;

import java.time.LocalDate;
import java.util.List;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.casework.store.notes.OwnTaskItem;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** Stores private notes. No method returns a note to a user other than its author. */
public interface OwnNotes {
  /** Returns a person's notes in a case. */
  List<OwnNoteRow> of(PartnershipId p, String subject, PersonId person);

  /** Stores a note, replacing the previous one. An empty note deletes it. */
  void put(PartnershipId p, OwnNoteRow note);

  /**
   * Returns up to {@code most} of the caller's open personal tasks in cases they have access to,
   * soonest first.
   */
  List<OwnTaskItem> tasks(PartnershipId p, OpenTo to, int most);

  /**
   * Deletes the notes of people who have no role on or after this day, and returns the number
   * deleted.
   */
  int forgetOfThoseWhoLeft(PartnershipId p, LocalDate day);
}
