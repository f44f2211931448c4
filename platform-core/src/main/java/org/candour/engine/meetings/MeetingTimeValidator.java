package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.MeetingEvent.MeetingCalledOff;
import org.candour.domain.journal.MeetingEvent.MeetingMoved;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the timing of a meeting: scheduling, moving and cancelling it, and when it can conclude
 * items.
 */
record MeetingTimeValidator(BodyFile bodyFile, Proposal proposal, ValidationResult judgement) {
  private static final Field REASON =
      new Field(
          "reason", "Why it is not held", Optional.empty(), FieldKind.NARRATIVE, List.of(), true);

  /** Requires a framework that defines the body to be in force on the meeting's date. */
  void requireFrameworkInForce(EventTime startsAt) {
    LocalDate day = startsAt.day();
    if (bodyFile.frameworks().on(day).flatMap(f -> f.body(bodyFile.body())).isEmpty()) {
      judgement.addViolation(
          Reason.integrity(
                  "startsAt",
                  "On "
                      + LondonTime.format(day)
                      + " no framework of this partnership with such a body was in force.")
              .withRemedy("Give a day on which one was."));
    }
  }

  /** Returns the event's time, capped at the present. */
  Instant eventTime() {
    Instant happened = proposal.happened().last();
    return happened.isAfter(proposal.now()) ? proposal.now() : happened;
  }

  /** Refuses an arrival before the day of the meeting. */
  void requireMeetingDayReached(MeetingStatus meeting) {
    if (proposal.happened().day().isBefore(meeting.startsAt().day())) {
      judgement.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting is on "
                      + LondonTime.format(meeting.startsAt().day())
                      + ", so nobody can have come to it yet.")
              .withRemedy(
                  "Record who is there on that day. If it is held earlier, move it first."));
    }
  }

  /**
   * A meeting can conclude items from its start until the end of the next day, in case it runs past
   * midnight.
   */
  void validateConclusionTime(MeetingStatus meeting) {
    LocalDate day = proposal.happened().day();
    LocalDate set = meeting.startsAt().day();
    if (eventTime().isBefore(meeting.startsAt().start())) {
      judgement.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting is set for "
                      + meeting.startsAt().words()
                      + ", so it cannot have settled anything before.")
              .withRemedy(
                  "Record it once the meeting has begun. If it began earlier, move the meeting to"
                      + " that time first."));
    } else if (day.isAfter(set.plusDays(1))) {
      judgement.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting was on "
                      + LondonTime.format(set)
                      + ", so it cannot settle anything on "
                      + LondonTime.format(day)
                      + ".")
              .withRemedy(
                  "If it was settled then, record it as a report with that time. Otherwise call"
                      + " another meeting."));
    }
  }

  void validateMove(MeetingMoved meetingMoved, MeetingStatus meeting) {
    requireFrameworkInForce(meetingMoved.startsAt());
    if (meetingMoved.startsAt().equals(meeting.startsAt())) {
      judgement.addViolation(
          Reason.integrity("startsAt", "The meeting is set for that time already.")
              .withRemedy("Give another time, or leave it as it is."));
    }
    requireNotYetHeld(meeting, "moved");
    boolean otherDay = !meetingMoved.startsAt().day().equals(meeting.startsAt().day());
    if (otherDay && meeting.attended() && !begun(meeting)) {
      judgement.addViolation(
          Reason.integrity(
                  "startsAt", "People are recorded as having come, so it is not on another day.")
              .withRemedy("If they were recorded by mistake, withdraw their arrivals first."));
    }
  }

  void validateCancellation(MeetingCalledOff meetingCalledOff, MeetingStatus meeting) {
    Value reason = meetingCalledOff.answers().get(REASON.id());
    if (!(reason instanceof Value.Text text) || text.text().isBlank()) {
      judgement.addViolation(Reason.input(REASON.id(), "Say why the meeting is not held."));
    } else {
      REASON.validate(text).ifPresent(judgement::addViolation);
    }
    requireNotYetHeld(meeting, "called off");
  }

  /** A meeting that has taken place cannot be moved or cancelled. */
  private void requireNotYetHeld(MeetingStatus meeting, String what) {
    if (meeting.items().stream().anyMatch(item -> item.concluded().isPresent())) {
      judgement.addViolation(
          Reason.integrity(
                  "meeting",
                  "Something was decided at this meeting, so it can no longer be " + what + ".")
              .withRemedy("Set another meeting for what is still open."));
    } else if (meeting.attended() && begun(meeting)) {
      judgement.addViolation(
          Reason.integrity(
                  "meeting",
                  "This meeting has begun and people are recorded as having come, so it can no"
                      + " longer be "
                      + what
                      + ".")
              .withRemedy(
                  "If they were recorded by mistake, withdraw their arrivals first. Otherwise set"
                      + " another meeting for what is still open."));
    }
  }

  private boolean begun(MeetingStatus meeting) {
    return !proposal.now().isBefore(meeting.startsAt().start());
  }
}
