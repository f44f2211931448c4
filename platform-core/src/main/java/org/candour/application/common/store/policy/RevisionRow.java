package org.candour.application.common.store.policy;

import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PersonId;

/**
 * The metadata of one save of a draft, without its text.
 *
 * @param undoes the revision that it undoes; 0 for none
 * @param changes the sentences that it changed
 */
public record RevisionRow(
    int revision, PersonId by, Instant at, Kind kind, int undoes, List<ChangedSentence> changes) {
  public RevisionRow {
    changes = List.copyOf(changes);
  }

  /** The action that created a revision. */
  public enum Kind {
    /** The draft was created. */
    BEGUN,
    /** A user edited it. */
    CHANGED,
    /** An earlier change was undone. */
    UNDONE,
    /** It was rebased on a newer version. */
    UPDATED,
    /** Its version number, date and summary were set in order to submit it for approval. */
    SENT
  }
}
