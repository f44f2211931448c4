package org.candour.application.meetings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.duties.RecurringDutyCalculator;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.application.messaging.mail.ChairChangeNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Changes or cancels a meeting, and updates every case with an undecided item in the same
 * transaction.
 */
record MeetingRescheduler(
    MeetingCommandHandler work,
    MeetingStatus status,
    BodyFile bodyFile,
    PartnershipData.StoredJournal journal) {

  /** Invitees get one update, however many answers change. */
  PartnershipData.StoredJournal change(ScheduleCommand.ChangeMeeting change) {
    List<JournalEvent> events = eventsApartFromStart(change);
    PartnershipData.StoredJournal after = journal;
    for (JournalEvent event : events) {
      after = work.append(after, work.accept(bodyFileOf(after), after, event));
    }
    if (!change.startsAt().equals(status.startsAt())) {
      return new MeetingRescheduler(work, status, bodyFileOf(after), after)
          .move(new ScheduleCommand.RescheduleMeeting(change.startsAt()));
    }
    return events.isEmpty() ? after : updateProjections(after, status.startsAt(), "called");
  }

  /** A new format comes with the details, because calendars count those as a revision. */
  private List<JournalEvent> eventsApartFromStart(ScheduleCommand.ChangeMeeting change) {
    MeetingDetails details = new MeetingDetails(change.link(), change.place(), change.minutes());
    if (!details.place().isBlank() && details.heldAs(change.mode()).place().isEmpty()) {
      throw RollbackException.refused(Reason.input("place", MeetingDetails.NO_VENUE_ONLINE + "."));
    }
    JournalEvent set = details.toEvent(status.meeting());
    if (change.mode() != status.mode()) {
      return List.of(new MeetingEvent.MeetingModeChanged(status.meeting(), change.mode()), set);
    }
    return details.equals(MeetingDetails.of(status.meeting(), journal.entries()))
        ? List.of()
        : List.of(set);
  }

  private BodyFile bodyFileOf(PartnershipData.StoredJournal entries) {
    return work.bodyFile(entries, Optional.of(status.meeting()));
  }

  PartnershipData.StoredJournal move(ScheduleCommand.RescheduleMeeting moveMeeting) {
    PartnershipData.StoredJournal after =
        appendToAll(
            new MeetingEvent.MeetingRescheduled(status.meeting(), moveMeeting.startsAt()),
            item ->
                new ProgressEvent.DecisionScheduled(
                    item.review(),
                    item.step(),
                    work.body(),
                    status.meeting(),
                    item.item(),
                    moveMeeting.startsAt(),
                    Map.of()));
    tellBusinessUnit(after);
    return updateProjections(after, moveMeeting.startsAt(), "called");
  }

  PartnershipData.StoredJournal cancel(ScheduleCommand.CancelMeeting callOffMeeting) {
    PartnershipData.StoredJournal after =
        appendToAll(
            new MeetingEvent.MeetingCancelled(
                status.meeting(), Map.of("reason", new Value.Text(callOffMeeting.reason()))),
            item ->
                new ProgressEvent.DecisionUnscheduled(
                    item.review(), item.step(), work.body(), status.meeting(), item.item()));
    undecidedItems()
        .forEach(item -> work.saveItem(status.meeting(), item, MeetingService.CALLED_OFF));
    tellBusinessUnit(after);
    return updateProjections(after, status.startsAt(), MeetingService.CALLED_OFF);
  }

  private void tellBusinessUnit(PartnershipData.StoredJournal after) {
    new ChairChangeNotifier(MailEnqueuer.of(work.change().request()))
        .enqueue(
            work.body(),
            status.meeting(),
            after.entries().get(journal.entries().size()).sequence());
  }

  private PartnershipData.StoredJournal updateProjections(
      PartnershipData.StoredJournal after, EventTime startsAt, String state) {
    work.saveMeeting(status.meeting(), startsAt, state, status.items().size());
    work.calendarChanged(Collections.min(List.of(status.startsAt().day(), startsAt.day())));
    new RecurringDutyCalculator(work.partnership(), work.tx(), work.change().data(), work.now())
        .rebuildDeadlines(work.body(), after);
    work.invitations().changed(work.body(), status.meeting(), after);
    return after;
  }

  /** Returns the undecided items, in case id order. */
  private List<ItemStanding> undecidedItems() {
    return status.items().stream()
        .filter(item -> item.concluded().isEmpty())
        .sorted(Comparator.comparing(ItemStanding::caseId))
        .toList();
  }

  /** Appends to the body and to each case, in subject id order. */
  private PartnershipData.StoredJournal appendToAll(
      JournalEvent inBody, Function<ItemStanding, JournalEvent> inCase) {
    List<JournalEntry> entries = work.accept(bodyFile, journal, inBody);
    List<Reason> against = new ArrayList<>();
    undecidedItems().stream()
        .filter(this::sortsBeforeBody)
        .forEach(item -> against.addAll(appendToCase(item, inCase.apply(item))));
    PartnershipData.StoredJournal after = work.append(journal, entries);
    undecidedItems().stream()
        .filter(item -> !sortsBeforeBody(item))
        .forEach(item -> against.addAll(appendToCase(item, inCase.apply(item))));
    RollbackException.refuseIfAny(against.stream().distinct().toList());
    return after;
  }

  private boolean sortsBeforeBody(ItemStanding item) {
    return item.caseId().compareTo(work.subject()) < 0;
  }

  /**
   * Appends to a case and returns any reasons for refusal, so that all of them can be reported
   * together.
   */
  private List<Reason> appendToCase(ItemStanding item, JournalEvent event) {
    CaseRow row = work.caseOf(item);
    CaseCommandHandler cases = work.cases();
    PartnershipData.StoredJournal journal =
        cases.context().data().journal(JournalSubject.ofCase(row.id()), row.id());
    if (settledElsewhere(item, row, journal)) {
      cases.appendIfAccepted(row, journal, List.of(event));
      return List.of();
    }
    try {
      cases.append(row, journal, List.of(event));
      return List.of();
    } catch (RollbackException rollback) {
      if (rollback.outcome() instanceof Outcome.Refused<?> refused) {
        return refused.reasons().stream().map(reason -> ofCase(row, reason)).toList();
      }
      throw rollback;
    }
  }

  /**
   * Returns whether the step has already been decided, in which case no meeting date can conflict
   * with it.
   */
  private boolean settledElsewhere(
      ItemStanding item, CaseRow row, PartnershipData.StoredJournal journalOfCase) {
    return Engine.assess(
            work.change().data().asCaseFile(row.id(), journalOfCase),
            work.cases().latest(journalOfCase.entries()),
            work.now())
        .step(item.review(), item.step())
        .map(StepStatus::isDone)
        .orElse(true);
  }

  /**
   * Prefixes the reason with its case. A user without access to the case is shown only the rule.
   */
  private Reason ofCase(CaseRow row, Reason reason) {
    return work.change().request().reads(row.id(), ReviewType.OF_CASE)
        ? new Reason(
            reason.kind(),
            "Case " + row.reference() + ": " + reason.message(),
            reason.remedy(),
            reason.rule(),
            reason.field())
        : new Reason(
            reason.kind(),
            "An agenda item that you do not have access to prevents this change.",
            Optional.of("Ask the business unit, or give a reason for the change."),
            reason.rule(),
            reason.field());
  }
}
