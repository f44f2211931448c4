package org.candour.domain.journal;

import org.candour.domain.storage.Stored;

/** A change to the link between two related cases. Each change is in the journals of both. */
public sealed interface CaseLinkEvent extends JournalEvent {

  /** The reference of the other case. */
  String reference();

  /** What two linked cases have in common. */
  enum Relation {
    SAME_FAMILY("Same family"),
    SAME_INCIDENT("Same incident"),
    SAME_SETTING("Same setting"),
    OTHER("Related in another way");

    private final String label;

    Relation(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  @Stored("case-linked")
  record CaseLinked(String reference, Relation reason) implements CaseLinkEvent {}

  @Stored("case-unlinked")
  record CaseUnlinked(String reference) implements CaseLinkEvent {}
}
