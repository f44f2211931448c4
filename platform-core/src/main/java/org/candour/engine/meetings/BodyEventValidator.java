package org.candour.engine.meetings;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.InvitationEnded;
import org.candour.domain.journal.AgendaEvent.InvitedToItem;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.journal.AttendanceEvent.Departed;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DutyEvent.DutyDone;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.AgendaOrdered;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingDetailsSet;
import org.candour.domain.journal.MeetingEvent.MeetingFileAttached;
import org.candour.domain.journal.MeetingEvent.MeetingInvitationAnswered;
import org.candour.domain.journal.MeetingEvent.MeetingModeChanged;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.files.AttachmentValidator;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.ErasureValidator;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the events of a body's journal.
 *
 * @param framework the version in force on the event's date
 * @param authority the current authority; permission depends on the present, whatever the event's
 *     date
 */
record BodyEventValidator(
    BodyFile bodyFile,
    Framework framework,
    Authority authority,
    Proposal proposal,
    ValidationResult result) {

  private static final String MOVE_OR_CANCEL = "move or cancel a meeting";
  private static final String CHANGE_DETAILS = "change a meeting’s details";

  void validate(JournalEvent event) {
    DutyValidator duties = new DutyValidator(bodyFile, framework, authority, proposal, result);
    BusinessValidator business =
        new BusinessValidator(bodyFile, framework, authority, proposal, result);
    if (business.handles(event)) {
      business.validate(event);
    } else if (event instanceof DutyDone done) {
      duties.validateDone(done);
    } else if (event instanceof Corrected corrected && duties.targetsDuty(corrected)) {
      duties.validateCorrection(corrected);
    } else if (event instanceof ValuesErased valuesErased) {
      ErasureValidator.validate(
          valuesErased, isBusinessUnit(), proposal.basis(), bodyFile.journal(), result);
      if (isBusinessUnit()) {
        result.addViolation(RetentionValidator.heldInBody(valuesErased, bodyFile.journal()));
      }
    } else if (event instanceof RetentionEvent retentionEvent) {
      new RetentionValidator(authority, proposal, result)
          .validate(retentionEvent, bodyFile.journal());
    } else if (event instanceof MeetingInvitationAnswered meetingAnswered) {
      meeting(meetingAnswered.meeting(), proposal.now())
          .ifPresent(m -> invitation(m).validateReply(meetingAnswered));
    } else if (event instanceof MinutesSent minutesSent) {
      meeting(minutesSent.meeting(), proposal.now())
          .ifPresent(m -> minutes(m).validateSent(minutesSent));
    } else if (event instanceof MinutesAnswered minutesAnswered) {
      meeting(minutesAnswered.meeting(), proposal.now())
          .ifPresent(m -> minutes(m).validateResponse(minutesAnswered));
    } else if (event instanceof MeetingRescheduled moved) {
      meetingToChange(moved.meeting(), MOVE_OR_CANCEL)
          .ifPresent(m -> times().validateMove(moved, m));
    } else if (event instanceof MeetingCancelled calledOff) {
      meetingToChange(calledOff.meeting(), MOVE_OR_CANCEL)
          .ifPresent(m -> times().validateCancellation(calledOff, m));
    } else if (event instanceof MeetingDetailsSet details) {
      meetingToDetail(details).ifPresent(m -> invitation(m).validateLink(details));
    } else if (event instanceof MeetingModeChanged changed) {
      meetingToChange(changed.meeting(), CHANGE_DETAILS)
          .ifPresent(m -> invitation(m).validateModeChange(changed));
    } else if (event instanceof AgendaEvent.ItemRemoved removed) {
      meetingToChange(removed.meeting(), "take a case off the agenda")
          .ifPresent(m -> requireNoOutcome(removed.item(), m));
    } else if (event instanceof AgendaEvent.ItemDeferred deferred) {
      meetingToChange(deferred.meeting(), "defer a case")
          .ifPresent(m -> validateDeferral(deferred, m));
    } else {
      validateMeetingEvent(event);
    }
  }

  private void validateMeetingEvent(JournalEvent event) {
    requirePermissionToRecord(event);
    if (event instanceof MeetingCalled called) {
      requireUnusedId(called);
      times().requireFrameworkInForce(called.startsAt());

    } else if (event instanceof AgendaOrdered ordered) {
      meeting(ordered.meeting(), proposal.now())
          .ifPresent(
              m ->
                  new AgendaOrderValidator(bodyFile, m, result)
                      .validate(ordered, isBusinessUnit()));
    } else if (event instanceof ItemListed listed) {
      meeting(listed.meeting()).ifPresent(m -> validateListing(listed, m));
    } else if (event instanceof MeetingFileAttached file) {
      meeting(file.meeting(), proposal.now()).ifPresent(m -> validateAttachment(file));
    } else if (event instanceof Arrived arrived) {
      meeting(arrived.meeting())
          .ifPresent(
              m -> {
                times().requireMeetingDayReached(m);
                new ArrivalValidator(bodyFileAtEventTime(), framework, arrived, m, result)
                    .validate();
              });
    } else if (event instanceof Departed departed) {
      meeting(departed.meeting()).ifPresent(m -> requirePresent(departed.person(), m));
    } else if (event instanceof ChairTaken taken) {
      meeting(taken.meeting()).ifPresent(m -> validateChair(taken.person(), m));
    } else if (event instanceof InterestDeclared interest) {
      meeting(interest.meeting()).ifPresent(m -> requireItem(interest.item(), m));
    } else if (event instanceof InvitedToItem invited) {
      meeting(invited.meeting()).ifPresent(m -> validateInvitation(invited, m));
    } else if (event instanceof InvitationEnded ended) {
      meeting(ended.meeting()).ifPresent(m -> validateInvitationEnd(ended, m));
    } else if (event instanceof ItemConcluded concluded) {
      meeting(concluded.meeting())
          .ifPresent(
              m -> {
                requireItem(concluded.item(), m);
                if (m.item(concluded.item())
                    .filter(MeetingStatus.ItemStanding::isDeferred)
                    .isPresent()) {
                  result.addViolation(
                      Reason.integrity("item", "This item was deferred to another meeting.")
                          .withRemedy("Book another meeting, and record the decision there."));
                }
                times().validateConclusionTime(m);
              });
    } else if (event instanceof Corrected corrected) {
      validateCorrection(corrected);
    } else {
      result.addViolation(
          Reason.integrity("what", "This must be recorded against a case, not a group."));
    }
  }

  private void validateAttachment(MeetingFileAttached meetingFileAttached) {
    new AttachmentValidator(authority, proposal.by().person(), result)
        .validate(meetingFileAttached, bodyFile.journal());
  }

  private MeetingInvitationValidator invitation(MeetingStatus meeting) {
    return new MeetingInvitationValidator(bodyFile, meeting, authority, proposal, result);
  }

  private MinutesValidator minutes(MeetingStatus meeting) {
    return new MinutesValidator(bodyFile, meeting, authority, proposal, result);
  }

  private MeetingTimeValidator times() {
    return new MeetingTimeValidator(bodyFile, proposal, result);
  }

  private void requireUnusedId(MeetingCalled called) {
    if (new MeetingReader(bodyFile, proposal.now()).read(called.meeting()).isPresent()) {
      result.addViolation(Reason.integrity("meeting", "That meeting has already been booked."));
    }
  }

  /**
   * Uses the appointments at the time of the event, so that a role given up earlier that day no
   * longer counts.
   */
  private BodyFile bodyFileAtEventTime() {
    return bodyFile.withAppointments(bodyFile.appointments().at(times().eventTime()));
  }

  /** Reads the meeting as of the event's time, which for a report may be in the past. */
  private Optional<MeetingStatus> meeting(String meeting) {
    return meeting(meeting, times().eventTime());
  }

  private Optional<MeetingStatus> meeting(String meeting, Instant at) {
    Optional<MeetingStatus> status = new MeetingReader(bodyFile, at).read(meeting);
    if (status.isEmpty()) {
      result.addViolation(
          Reason.integrity("meeting", "That meeting could not be found.")
              .withRemedy("Book the meeting first."));
    } else if (status.get().cancelled()) {
      result.addViolation(
          Reason.integrity("meeting", "This meeting was cancelled.")
              .withRemedy("Book another meeting and record it there."));
    }
    return status.filter(m -> !m.cancelled());
  }

  /** Returns the meeting if the user is in the business unit or is its chair. */
  private Optional<MeetingStatus> meetingToChange(String meeting, String change) {
    Optional<MeetingStatus> status = meeting(meeting, proposal.now());
    if (status.isEmpty()
        || isBusinessUnit()
        || new MeetingChairs(bodyFile, status.get())
            .includes(proposal.by().person(), proposal.now())) {
      return status;
    }
    result.addViolation(
        Reason.authority("Only the business unit or the chair can " + change + ".")
            .withRemedy("Ask the business unit."));
    return Optional.empty();
  }

  /** Giving a meeting its first details is part of booking it, which any member can do. */
  private Optional<MeetingStatus> meetingToDetail(MeetingDetailsSet details) {
    String meeting = details.meeting();
    boolean booked =
        bodyFile
            .journal()
            .active()
            .anyMatch(
                known ->
                    known.event() instanceof MeetingCalled called
                        && called.meeting().equals(meeting)
                        && known.entry().metadata().by().person().equals(proposal.by().person()));
    if (booked
        && bodyFile
            .journal()
            .active(MeetingDetailsSet.class)
            .noneMatch(earlier -> earlier.meeting().equals(meeting))) {
      requirePermissionToRecord(details);
      return meeting(meeting, proposal.now());
    }
    return meetingToChange(meeting, CHANGE_DETAILS);
  }

  private void requireNoOutcome(String item, MeetingStatus meeting) {
    requireItem(item, meeting);
    if (meeting.item(item).flatMap(MeetingStatus.ItemStanding::concluded).isPresent()) {
      result.addViolation(
          Reason.integrity(
              "item",
              "This item already has an outcome, so it stays in the record of this meeting."));
    }
  }

  private void validateDeferral(AgendaEvent.ItemDeferred deferred, MeetingStatus meeting) {
    requireNoOutcome(deferred.item(), meeting);
    if (proposal.now().isBefore(meeting.startsAt().start())) {
      result.addViolation(
          Reason.integrity("item", "This meeting has not started, so it cannot defer a case.")
              .withRemedy("Take the case off the agenda instead."));
    } else {
      times().validateConclusionTime(meeting);
    }
  }

  private void requireItem(String item, MeetingStatus meeting) {
    if (meeting.item(item).isEmpty()) {
      result.addViolation(
          Reason.integrity("item", "That item is not on this meeting’s agenda.")
              .withRemedy("Put it on the agenda first."));
    }
  }

  private void validateInvitation(InvitedToItem invited, MeetingStatus meeting) {
    requireItem(invited.item(), meeting);
    meeting
        .item(invited.item())
        .filter(item -> item.invited().contains(invited.person()))
        .ifPresent(
            item ->
                result.addViolation(
                    Reason.integrity(
                        "person", "That person has already been invited to this item.")));
    meeting
        .item(invited.item())
        .filter(item -> item.concluded().isPresent())
        .ifPresent(
            item ->
                result.addViolation(
                    Reason.integrity("item", "This item has already been concluded.")));
  }

  private void validateInvitationEnd(InvitationEnded ended, MeetingStatus meeting) {
    boolean invited =
        meeting.item(ended.item()).map(i -> i.invited().contains(ended.person())).orElse(false);
    if (!invited) {
      result.addViolation(Reason.integrity("person", "That person is not invited to this item."));
    }
  }

  private void validateListing(ItemListed listed, MeetingStatus meeting) {
    boolean alreadyListed =
        meeting.item(listed.item()).isPresent()
            || meeting.items().stream()
                .anyMatch(
                    i ->
                        i.caseId().equals(listed.caseId())
                            && i.review().equals(listed.review())
                            && i.step().equals(listed.step())
                            && i.concluded().isEmpty());
    if (alreadyListed) {
      result.addViolation(Reason.integrity("item", "This is already on the meeting’s agenda."));
    }
  }

  private void requirePresent(PersonId person, MeetingStatus meeting) {
    if (meeting.present().stream().noneMatch(a -> a.person().equals(person))) {
      result.addViolation(
          Reason.integrity("person", "That person is not recorded as present at that time.")
              .withRemedy("Record when they arrived, or check the time."));
    }
  }

  private void validateChair(PersonId chair, MeetingStatus meeting) {
    requirePresent(chair, meeting);
    if (meeting.items().stream()
        .flatMap(item -> Stream.ofNullable(bodyFile.cases().get(item.caseId())))
        .anyMatch(summary -> summary.mustDeclare().test(chair))) {
      result.addPrecondition(
          Reason.integrity(
                  "person",
                  "This person must declare any interests in each case on the agenda before taking the chair.")
              .withRemedy("Record each declaration on the meeting page."),
          "Recorded before the chair had made their declarations.");
    }
  }

  private void validateCorrection(Corrected corrected) {
    Optional<KnownEntry> known = bodyFile.journal().find(corrected.sequence());
    boolean withdrawable = known.filter(k -> k.event() instanceof AttendanceEvent).isPresent();
    if (!withdrawable || !corrected.field().equals(Corrected.WITHDRAWN)) {
      result.addViolation(
          Reason.integrity(
                  "place", "You can only withdraw a record of who arrived, left or chaired.")
              .withRemedy("Select the entry that is wrong."));
    } else if (known.map(KnownEntry::withdrawn).orElse(false)) {
      result.addViolation(Reason.integrity("place", "That entry has already been withdrawn."));
    }
  }

  private boolean isBusinessUnit() {
    return authority.isBusinessUnit(proposal.by().person());
  }

  /** The matter's own entry, made with this one, is refused unless it really is escalated. */
  private boolean isEscalation(JournalEvent event) {
    return event instanceof ItemListed listed
        && bodyFile.frameworks().versions().stream()
            .flatMap(version -> version.matterTypes().stream())
            .anyMatch(type -> type.goesOnNextAgenda(listed.step()));
  }

  private void requirePermissionToRecord(JournalEvent event) {
    boolean ownInterest =
        event instanceof InterestDeclared i && i.person().equals(proposal.by().person());
    if (!ownInterest
        && !isEscalation(event)
        && !MeetingRecorders.includes(proposal.by().person(), bodyFile.body(), authority)) {
      result.addViolation(
          Reason.authority(
                  "Meetings of the "
                      + framework.body(bodyFile.body()).orElseThrow().name()
                      + " can only be managed by its members or the business unit.")
              .withRemedy("Ask the business unit to record it."));
    }
  }
}
