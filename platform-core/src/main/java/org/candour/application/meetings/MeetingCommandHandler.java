package org.candour.application.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.application.common.duties.RecurringDutyCalculator;
import org.candour.application.common.journal.ErasureReason;
import org.candour.application.common.journal.PersonalValueEraser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MeetingInvitationNotifier;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.retention.HoldRefusals;
import org.candour.engine.retention.MeetingRecords;
import org.candour.proof.ByteString;

/** Handles commands on one meeting within a transaction. */
record MeetingCommandHandler(CaseCommandHandler cases, String body) {

  CommandContext change() {
    return cases.context();
  }

  PartnershipId partnership() {
    return change().partnership();
  }

  Store.Tx tx() {
    return change().tx();
  }

  Instant now() {
    return change().now();
  }

  String subject() {
    return Ids.ofBody(body);
  }

  PartnershipData.StoredJournal journal() {
    return change().data().journal(JournalSubject.ofBody(body), subject());
  }

  BodyFile bodyFile(PartnershipData.StoredJournal journal, Optional<String> meeting) {
    return change().data().bodyFile(body, journal, meeting, now());
  }

  /** The body's journal after a command, with the meeting id. */
  record UpdatedMeeting(PartnershipData.StoredJournal journal, String meeting) {}

  UpdatedMeeting call(EventTime startsAt, MeetingMode mode) {
    PartnershipData.StoredJournal journal = journal();
    String meeting = Ids.next(now());
    List<JournalEntry> entries =
        accept(
            bodyFile(journal, Optional.empty()),
            journal,
            new MeetingEvent.MeetingCalled(meeting, startsAt, mode));
    PartnershipData.StoredJournal after = append(journal, entries);
    saveMeeting(meeting, startsAt, "called", 0);
    calendarChanged(startsAt.day());
    new RecurringDutyCalculator(partnership(), tx(), change().data(), now())
        .rebuildDeadlines(body, after);
    invitations().changed(body, meeting, after);
    return new UpdatedMeeting(after, meeting);
  }

  /**
   * A deadline at the body's next meeting moves in concluded cases too, which the recalculation job
   * leaves alone. Only those that were active after the previous meeting can be affected.
   *
   * @param day the earliest day that gained or lost a meeting
   */
  void calendarChanged(LocalDate day) {
    List<MeetingDay> meetings = change().data().calendar().meetings().get(body);
    if (meetings != null) {
      tx().repository(SummaryRepository.class)
          .invalidateSince(
              partnership(),
              meetings.stream()
                  .map(MeetingDay::day)
                  .filter(day::isAfter)
                  .max(Comparator.naturalOrder())
                  .orElse(LocalDate.EPOCH));
    }
  }

  void saveMeeting(String meeting, EventTime startsAt, String state, int items) {
    tx().meetings()
        .upsert(partnership(), new MeetingRow(body, meeting, startsAt.start(), state, items));
  }

  void saveItem(String meeting, MeetingStatus.ItemStanding item, String state) {
    saveItem(meeting, item.item(), item.caseId(), item.review(), item.step(), state);
  }

  void saveItem(
      String meeting, String item, String caseId, String review, String step, String state) {
    MeetingItemRow row =
        new MeetingItemRow(
            body, meeting, item, caseId, Optional.of(review), Optional.of(step), state);
    tx().meetings().upsertItem(partnership(), row);
  }

  MeetingInvitationNotifier invitations() {
    return new MeetingInvitationNotifier(MailEnqueuer.of(change().request()));
  }

  List<JournalEntry> accept(
      BodyFile bodyFile, PartnershipData.StoredJournal journal, JournalEvent event) {
    return CommandContext.requireAccepted(
        Engine.validate(bodyFile, change().proposal(List.of(event)).notBefore(journal.entries())));
  }

  PartnershipData.StoredJournal append(
      PartnershipData.StoredJournal journal, List<JournalEntry> accepted) {
    List<JournalEntry> entries =
        new DisclosureGate(change()).pass(Optional.empty(), journal.entries(), accepted);
    ByteString head =
        change().writer().append(subject(), entries, journal.head(), change().caller().framework());
    List<JournalEntry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    return new PartnershipData.StoredJournal(all, head);
  }

  /** Erases the values if the engine accepts the command, and returns the reloaded journal. */
  PartnershipData.StoredJournal erase(
      PartnershipData.StoredJournal journal, ErasureCommand.Erase erase) {
    return eraseValues(journal, PersonalValueEraser.toEvent(erase, journal.entries()));
  }

  PartnershipData.StoredJournal eraseValues(
      PartnershipData.StoredJournal journal, ValuesErased event) {
    event.erased().stream()
        .flatMap(value -> MeetingRecords.casesOf(value, journal.entries()).stream())
        .distinct()
        .forEach(this::requireNotesErasable);
    return erase(
        journal,
        List.of(ErasureReason.withoutErased(event, journal.entries(), UnaryOperator.identity())));
  }

  /**
   * Notes about a case in the minutes belong to that case, so erasing them requires access to it
   * and no hold on it.
   */
  private void requireNotesErasable(String caseId) {
    if (!change().request().hasAccess(caseId)) {
      throw noSuchItem();
    }
    Optional<Reason> held =
        HoldRefusals.inCase(change().data().cases().load(caseId, now()).caseFile().journal());
    if (held.isPresent() && change().caller().inBusinessUnit()) {
      throw RollbackException.refused(held.get());
    }
  }

  PartnershipData.StoredJournal erase(
      PartnershipData.StoredJournal journal, List<JournalEvent> events) {

    append(
        journal,
        CommandContext.requireAccepted(
            Engine.validate(bodyFile(journal, Optional.empty()), change().proposal(events))));
    change().data().eraseValues(subject(), journal.entries(), events, now());
    return journal();
  }

  UpdatedMeeting handle(
      String meeting, PartnershipData.StoredJournal journal, MeetingCommand command) {
    BodyFile bodyFile = bodyFile(journal, Optional.of(meeting));
    MeetingStatus status =
        Engine.assess(bodyFile.withConflictsToday(), meeting, asOf())
            .orElseThrow(() -> RollbackException.notFound("meeting"));
    AttendanceCommandHandler attendance = new AttendanceCommandHandler(this, meeting);
    AgendaItemCommandHandler items = new AgendaItemCommandHandler(this, status, bodyFile, journal);
    MeetingRescheduler rescheduler = new MeetingRescheduler(this, status, bodyFile, journal);
    item(command)
        .map(id -> status.item(id).orElseThrow(MeetingCommandHandler::noSuchItem))
        .ifPresent(item -> requireItemAccess(item, status, command));
    if (command instanceof ErasureCommand.Erase erase) {
      return new UpdatedMeeting(erase(journal, erase), meeting);
    }
    if (command instanceof ScheduleCommand.RescheduleMeeting moveMeeting) {
      return new UpdatedMeeting(rescheduler.move(moveMeeting), meeting);
    }
    if (command instanceof ScheduleCommand.ChangeMeeting changeMeeting) {
      return new UpdatedMeeting(rescheduler.change(changeMeeting), meeting);
    }
    if (command instanceof AgendaCommand.MoveItem moveItem) {
      return new UpdatedMeeting(
          new AgendaMover(this, status, bodyFile, journal).move(moveItem), meeting);
    }
    if (command instanceof ScheduleCommand.CancelMeeting callOffMeeting) {
      return new UpdatedMeeting(rescheduler.cancel(callOffMeeting), meeting);
    }
    if (command instanceof ScheduleCommand.SetMeetingLink linkMeeting) {
      MeetingDetails details =
          MeetingDetails.of(meeting, journal.entries()).withLink(linkMeeting.link());
      return new UpdatedMeeting(setDetails(details, bodyFile, journal, meeting), meeting);
    }
    if (command instanceof ScheduleCommand.SetMeetingDetails set) {
      MeetingDetails details = new MeetingDetails(set.link(), set.place(), set.minutes());
      return new UpdatedMeeting(setDetails(details, bodyFile, journal, meeting), meeting);
    }
    if (command instanceof ScheduleCommand.AnswerInvitation answerInvitation) {
      return new UpdatedMeeting(
          recordResponse(answerInvitation, bodyFile, journal, meeting), meeting);
    }
    if (command instanceof AgendaCommand.InviteToItem invite) {
      return withInvitationsUpdated(items.invite(invite), meeting);
    }
    if (command instanceof AgendaCommand.EndInvitation endInvitation) {
      return withInvitationsUpdated(items.endInvitation(endInvitation), meeting);
    }
    if (command instanceof AgendaCommand.ListItem listItem) {
      return withInvitationsUpdated(items.list(listItem), meeting);
    }
    if (command instanceof AgendaCommand.RemoveItem removeItem) {
      return withInvitationsUpdated(items.remove(removeItem), meeting);
    }
    if (command instanceof AgendaCommand.DeferItem deferItem) {
      return new UpdatedMeeting(items.defer(deferItem), meeting);
    }
    if (command instanceof AgendaCommand.DecideItem decideItem) {
      return new UpdatedMeeting(items.decide(decideItem), meeting);
    }
    if (command instanceof AgendaCommand.DisagreeOnItem disagreeOnItem) {
      return new UpdatedMeeting(items.disagree(disagreeOnItem), meeting);
    }
    if (command instanceof AttendanceCommand.ChangeAttendance attendOtherwise) {
      return new UpdatedMeeting(
          attendance.changeAttendance(attendOtherwise, bodyFile, journal), meeting);
    }
    return new UpdatedMeeting(
        command instanceof AttendanceCommand.CorrectAttendance correctAttendance
            ? attendance.correct(correctAttendance, bodyFile, journal)
            : attendance.record(command, bodyFile, journal),
        meeting);
  }

  /** An item can bring guests and the holders of conditional seats. */
  private UpdatedMeeting withInvitationsUpdated(
      PartnershipData.StoredJournal after, String meeting) {
    invitations().followMembership(body, meeting, after);
    return new UpdatedMeeting(after, meeting);
  }

  private PartnershipData.StoredJournal setDetails(
      MeetingDetails details,
      BodyFile bodyFile,
      PartnershipData.StoredJournal journal,
      String meeting) {
    PartnershipData.StoredJournal after =
        append(journal, accept(bodyFile, journal, details.toEvent(meeting)));
    invitations().changed(body, meeting, after);
    return after;
  }

  /** Records the response. A deputy attending instead is sent the invitation. */
  private PartnershipData.StoredJournal recordResponse(
      ScheduleCommand.AnswerInvitation answerInvitation,
      BodyFile bodyFile,
      PartnershipData.StoredJournal journal,
      String meeting) {
    change().requireKnownPerson(answerInvitation.person());
    JournalEvent answered =
        new MeetingEvent.MeetingInvitationAnswered(
            meeting,
            answerInvitation.person(),
            answerInvitation.comes(),
            answerInvitation.deputy());
    PartnershipData.StoredJournal after = append(journal, accept(bodyFile, journal, answered));
    invitations().followMembership(body, meeting, after);
    return after;
  }

  private static Optional<String> item(MeetingCommand command) {
    if (command instanceof AgendaCommand.RemoveItem removeItem) {
      return Optional.of(removeItem.item());
    }
    if (command instanceof AgendaCommand.DeferItem deferItem) {
      return Optional.of(deferItem.item());
    }
    if (command instanceof AgendaCommand.DecideItem decideItem) {
      return Optional.of(decideItem.item());
    }
    if (command instanceof AgendaCommand.DisagreeOnItem disagreeOnItem) {
      return Optional.of(disagreeOnItem.item());
    }
    if (command instanceof AgendaCommand.InviteToItem invite) {
      return Optional.of(invite.item());
    }
    if (command instanceof AgendaCommand.EndInvitation endInvitation) {
      return Optional.of(endInvitation.item());
    }
    return command instanceof AgendaCommand.DeclareInterest declareInterest
        ? Optional.of(declareInterest.item())
        : Optional.empty();
  }

  /**
   * Refuses an item that the caller cannot see as if it did not exist. A person who is only invited
   * to an item may declare an interest in it, and nothing else.
   */
  private void requireItemAccess(ItemStanding item, MeetingStatus status, MeetingCommand command) {
    if (command instanceof AgendaCommand.DeclareInterest
        && new AgendaItemVisibility(change().request()).isVisible(item, status)) {
      return;
    }
    List<Reason> against =
        change()
            .request()
            .open(caseOf(item))
            .map(RequestContext.OpenedCase::blockingReasons)
            .orElseThrow(MeetingCommandHandler::noSuchItem);
    RollbackException.refuseIfAny(against);
  }

  /** Returns the refusal used both for a missing item and for one hidden from the caller. */
  static RollbackException noSuchItem() {
    return RollbackException.refused(
        Reason.integrity("item", "That item is not on the agenda, or you do not have access to it.")
            .withRemedy("Select an item from the agenda."));
  }

  CaseRow caseOf(ItemStanding item) {
    return tx().cases()
        .byId(partnership(), item.caseId())
        .orElseThrow(() -> RollbackException.notFound("case"));
  }

  /**
   * Returns the time at which to assess the meeting. A late report uses the time of the event,
   * because attendees may have left since.
   */
  private Instant asOf() {
    return notAfterNow(change().happened());
  }

  Instant notAfterNow(EventTime when) {
    return when.last().isAfter(now()) ? now() : when.last();
  }
}
