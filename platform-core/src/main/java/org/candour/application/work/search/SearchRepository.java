package org.candour.application.work.search;

import java.util.List;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Queries that only search needs: text stored outside the journals, and who holds it. */
public interface SearchRepository {
  /** One user's own notes, on all cases. */
  List<OwnNoteRow> notesBy(PartnershipId partnership, PersonId author);

  /** The notes of all minutes that have not been sent yet. */
  List<MinutesTextRow> draftMinutes(PartnershipId partnership);

  /** The other users who keep private notes on a case that the user can open. */
  List<PersonId> otherNoteAuthors(PartnershipId partnership, AccessScope scope);

  /** The agencies that have a draft return on a case that the user can open. */
  List<String> agenciesWithDrafts(PartnershipId partnership, AccessScope scope);
}
