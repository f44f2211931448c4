package org.candour.application.reviews.publication;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;

/**
 * How far the public part of a meeting has come, for the business unit or its second person.
 *
 * @param submission the entry that sent it for confirmation
 * @param outdated whether something has been added since then
 * @param checkers who the caller can send it to
 */
public record MeetingPublication(
    ReleaseSearch search,
    Optional<JournalEntry> submission,
    boolean outdated,
    List<PersonId> checkers) {
  public Optional<BusinessEvent.MeetingSubmitted> submitted() {
    return submission.map(entry -> (BusinessEvent.MeetingSubmitted) entry.event());
  }

  public boolean awaits(PersonId person) {
    return submitted().filter(sent -> sent.checker().equals(person)).isPresent();
  }
}
