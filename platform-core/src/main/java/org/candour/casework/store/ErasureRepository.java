package org.candour.casework.store;

import java.time.Instant;
import java.util.List;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.casework.store.returns.ReturnOf;
import org.candour.tenancy.PartnershipId;

/**
 * Finds and deletes the working data that is stored outside the journals: drafts, private notes,
 * generated files and saved forms. Its results are for erasure only and are never shown to a user.
 */
public interface ErasureRepository {
  /** Every return of a case that has draft answers or an approval request. */
  List<ReturnOf> draftReturns(PartnershipId p, String caseId);

  /** Deletes one draft answer. */
  void deleteDraftAnswer(PartnershipId p, ReturnOf draft, String field);

  /** Every user's private notes on a case. */
  List<OwnNoteRow> privateNotes(PartnershipId p, String caseId);

  /** The draft minutes of a meeting. */
  List<MinutesTextRow> draftMinutes(PartnershipId p, String meeting);

  /** Deletes the draft returns, private notes and draft minutes of a case. */
  void deleteDrafts(PartnershipId p, String caseId);

  /** How many generated pack files an erasure in this journal deletes. */
  int countPackFiles(PartnershipId p, String subject);

  /** How many unexpired forms are saved for users whose session ended. */
  int countSavedForms(PartnershipId p, Instant now);

  /** The journals that still hold a personal value. */
  List<String> subjectsWithPersonalValues(PartnershipId p);

  /** Deletes all working data of a sandbox, including its policy drafts and webhook URLs. */
  void deleteWorkingData(PartnershipId sandbox);
}
