package org.candour.application.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.participants.ReviewPanels;

/** Updates the cases and matters that a change to one of a body's meetings affects. */
record MeetingFollowUp(MeetingCommandHandler work) {
  /** Puts waiting matters on the body's next agenda, after a meeting was booked or cancelled. */
  MeetingCommandHandler.UpdatedMeeting afterBooking(MeetingCommandHandler.UpdatedMeeting updated) {
    return MatterFollowUp.listWaiting(work.change(), work.body())
        ? new MeetingCommandHandler.UpdatedMeeting(work.journal(), updated.meeting())
        : updated;
  }

  MeetingCommandHandler.UpdatedMeeting after(
      MeetingCommand command, MeetingCommandHandler.UpdatedMeeting updated) {
    if (command instanceof ScheduleCommand.CancelMeeting) {
      return afterBooking(updated);
    }
    if (command instanceof AgendaCommand.DecideItem decided && hasMatters()) {
      return afterDecision(decided.item(), updated);
    }
    if ((command instanceof AttendanceCommand || command instanceof AgendaCommand.ListItem)
        && meetsDuties()) {
      completeDuties(updated);
    }
    return updated;
  }

  private boolean hasMatters() {
    return work.change().data().history().versions().stream()
        .anyMatch(version -> !version.matterTypes().isEmpty());
  }

  private boolean meetsDuties() {
    return work.change().data().history().versions().stream()
        .flatMap(version -> version.reviews().values().stream())
        .flatMap(type -> type.steps().stream())
        .anyMatch(this::isMetByMeeting);
  }

  private boolean isMetByMeeting(Step step) {
    return step instanceof Step.Obligation duty
        && duty.metByMeetingOf().equals(Optional.of(work.body()));
  }

  private Optional<MeetingStatus> status(MeetingCommandHandler.UpdatedMeeting updated) {
    return Engine.assess(
        work.bodyFile(updated.journal(), Optional.of(updated.meeting())),
        updated.meeting(),
        work.now());
  }

  private MeetingCommandHandler.UpdatedMeeting afterDecision(
      String item, MeetingCommandHandler.UpdatedMeeting updated) {
    CaseRow row = work.caseOf(status(updated).flatMap(meeting -> meeting.item(item)).orElseThrow());
    return MatterFollowUp.after(
            work.change(), row, work.change().data().cases().load(row, work.now()).assessment())
        ? new MeetingCommandHandler.UpdatedMeeting(work.journal(), updated.meeting())
        : updated;
  }

  /**
   * Once a meeting has attendance, it completes the duties that it meets in the cases on its
   * agenda.
   */
  private void completeDuties(MeetingCommandHandler.UpdatedMeeting updated) {
    status(updated)
        .filter(MeetingStatus::attended)
        .ifPresent(
            meeting ->
                meeting.items().stream()
                    .filter(item -> !item.isDeferred())
                    .forEach(item -> completeDuties(item, meeting.startsAt())));
  }

  private void completeDuties(MeetingStatus.ItemStanding item, EventTime held) {
    CaseRow row = work.caseOf(item);
    List<StepStatus> duties =
        work
            .change()
            .data()
            .cases()
            .load(row, work.now())
            .assessment()
            .review(item.review())
            .stream()
            .flatMap(
                review ->
                    review.steps().stream().filter(duty -> ReviewPanels.canMeet(review, duty)))
            .filter(duty -> isMetByMeeting(duty.step()))
            .toList();
    CommandOptions options =
        held.day().isBefore(LondonTime.dayOf(work.now()))
            ? new CommandOptions(
                EntryBasis.REPORT,
                Optional.of(held),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            : CommandOptions.now();
    CaseCommandHandler cases =
        new CaseCommandHandler(new CommandContext(work.change().request(), options));
    for (StepStatus step : duties) {
      PartnershipData.StoredJournal journal =
          work.change().data().cases().load(row, work.now()).journal();
      ProgressEvent.StepDone done =
          new ProgressEvent.StepDone(
              item.review(), step.step().id(), Optional.empty(), Optional.empty(), Map.of());
      if (!isRecorded(done, held.day(), journal)) {
        cases.appendIfAccepted(row, journal, List.of(done));
      }
    }
  }

  /** A withdrawn entry counts, so that later attendance does not undo a correction. */
  private static boolean isRecorded(
      ProgressEvent.StepDone done, LocalDate day, PartnershipData.StoredJournal journal) {
    return journal.entries().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ProgressEvent.StepDone earlier
                    && earlier.review().equals(done.review())
                    && earlier.step().equals(done.step())
                    && entry.metadata().happened().day().equals(day));
  }
}
