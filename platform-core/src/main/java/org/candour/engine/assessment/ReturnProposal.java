package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * An agency's request for more time, or the colleague whom it proposes as its contact.
 *
 * @param answer the business unit's answer; empty until it gives one
 */
public record ReturnProposal(
    AgencyReturn of, KnownEntry entry, Optional<ReturnEvent.ReturnProposalAnswered> answer) {

  /** Returns the proposals in a case that wait for the business unit. */
  public static List<ReturnProposal> pendingIn(Assessment assessment, List<JournalEntry> journal) {
    Journal entries = Journal.of(journal);
    if (entries.active(ReturnEvent.class).findAny().isEmpty()) {
      return List.of();
    }
    return AgencyReturn.in(assessment).stream()
        .flatMap(owed -> latest(owed, entries).stream())
        .filter(ReturnProposal::isPending)
        .toList();
  }

  /** Returns a return's latest proposal of each kind, which replaces any before it. */
  public static List<ReturnProposal> latest(AgencyReturn of, Journal journal) {
    List<KnownEntry> entries = of.entries(journal).toList();
    return Stream.of(ReturnEvent.MoreTimeRequested.class, ReturnEvent.ColleagueProposed.class)
        .flatMap(
            kind ->
                entries.stream()
                    .filter(known -> kind.isInstance(known.event()))
                    .reduce((earlier, later) -> later)
                    .stream())
        .map(known -> new ReturnProposal(of, known, answerTo(known, entries)))
        .toList();
  }

  private static Optional<ReturnEvent.ReturnProposalAnswered> answerTo(
      KnownEntry proposal, List<KnownEntry> entries) {
    return entries.stream()
        .map(KnownEntry::event)
        .filter(ReturnEvent.ReturnProposalAnswered.class::isInstance)
        .map(ReturnEvent.ReturnProposalAnswered.class::cast)
        .filter(answered -> answered.sequence() == proposal.sequence())
        .findFirst();
  }

  /** A proposal lapses once the return is no longer owed, or has been given the time asked for. */
  public boolean isPending() {
    boolean granted =
        until().flatMap(day -> of.dueDate().filter(due -> !due.isBefore(day))).isPresent();
    return answer.isEmpty() && of.status().isOwed() && !granted;
  }

  /** Whether the day that it asks for has passed, so that agreeing needs another date. */
  public boolean isOutOfDate(LocalDate today) {
    return until().filter(today::isAfter).isPresent();
  }

  public ReturnEvent event() {
    return (ReturnEvent) entry.event();
  }

  public long sequence() {
    return entry.sequence();
  }

  public PersonId by() {
    return entry.entry().metadata().by().person();
  }

  /** Returns the date asked for; empty if it proposes a colleague. */
  public Optional<LocalDate> until() {
    return event() instanceof ReturnEvent.MoreTimeRequested asked
        ? Optional.of(asked.until())
        : Optional.empty();
  }
}
