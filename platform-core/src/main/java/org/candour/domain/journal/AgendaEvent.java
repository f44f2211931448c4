package org.candour.domain.journal;

import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a body's journal about one agenda item. */
public sealed interface AgendaEvent extends JournalEvent {
  String meeting();

  String item();

  /** A case was added to the agenda, by reference only. */
  @Stored("item-listed")
  record ItemListed(String meeting, String item, String caseId, String review, String step)
      implements AgendaEvent {}

  /** A person declared an interest in an item and takes no part in it. */
  @Stored("interest-declared")
  record InterestDeclared(String meeting, String item, PersonId person) implements AgendaEvent {}

  /** A person was invited to one item. They can see only that item, until it is concluded. */
  @Stored("invited")
  record InvitedToItem(String meeting, String item, PersonId person) implements AgendaEvent {}

  /** A person's invitation to an item was withdrawn. */
  @Stored("invitation-ended")
  record InvitationEnded(String meeting, String item, PersonId person) implements AgendaEvent {}

  /** An item was decided or escalated. The details are in the case's journal. */
  @Stored("item-concluded")
  record ItemConcluded(String meeting, String item, String option) implements AgendaEvent {}

  /** A case was taken off the agenda before the meeting considered it. */
  @Stored("item-removed")
  record ItemRemoved(String meeting, String item) implements AgendaEvent {}

  /** The meeting left a case for another meeting. It stays on this agenda, and in the minutes. */
  @Stored("item-deferred")
  record ItemDeferred(String meeting, String item) implements AgendaEvent {}
}
