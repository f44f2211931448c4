package org.candour.casework.notes;

import org.candour.casework.store.notes.OwnTaskItem;

/** A task that a user set for themselves, as shown on their work list. */
public record OwnTask(String caseId, String reference, OwnNote note) {
  static OwnTask of(OwnTaskItem item) {
    return new OwnTask(item.note().subject(), item.reference(), OwnNote.of(item.note()));
  }
}
