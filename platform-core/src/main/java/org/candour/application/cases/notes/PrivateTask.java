package org.candour.application.cases.notes;

import org.candour.application.common.store.notes.OwnTaskItem;

/** A task that a user set for themselves, as shown on their work list. */
public record PrivateTask(String caseId, String reference, PrivateNote note) {
  public static PrivateTask of(OwnTaskItem item) {
    return new PrivateTask(item.note().subject(), item.reference(), PrivateNote.of(item.note()));
  }
}
