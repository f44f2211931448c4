package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the timing of a meeting: scheduling, moving and cancelling it, and when it can conclude
 * items.
 */
record MeetingTimeValidator(BodyFile bodyFile, Proposal proposal, ValidationResult result) {
  private static final Field REASON =
      Field.ofPersonal("reason", "Reason for cancelling", FieldKind.NARRATIVE);

  /** Requires a framework that defines the body to be in force on the meeting's date. */
  void requireFrameworkInForce(EventTime startsAt) {
    LocalDate day = startsAt.day();
    if (bodyFile.frameworks().on(day).flatMap(f -> f.body(bodyFile.body())).isEmpty()) {
      result.addViolation(
          Reason.integrity(
                  "startsAt",
                  "On "
                      + LondonTime.format(day)
                      + " this group was not part of the policy in force.")
              .withRemedy("Enter a date when the group exists."));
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
      result.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting is on "
                      + LondonTime.format(meeting.startsAt().day())
                      + ", so you cannot record attendance yet.")
              .withRemedy(
                  "Record attendance on the day. If the meeting is being held earlier,"
                      + " change its date first."));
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
      result.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting is booked for "
                      + meeting.startsAt().displayText()
                      + ", so you cannot record a decision before then.")
              .withRemedy(
                  "Record it once the meeting has started. If it started earlier, change"
                      + " the start time first."));
    } else if (day.isAfter(set.plusDays(1))) {
      result.addViolation(
          Reason.integrity(
                  "happened",
                  "This meeting was on "
                      + LondonTime.format(set)
                      + ", so its decisions cannot be dated "
                      + LondonTime.format(day)
                      + ".")
              .withRemedy(
                  "If this was decided at the meeting, record it as a past event with that"
                      + " date and time. Otherwise, book another meeting."));
    }
  }

  void validateMove(MeetingRescheduled meetingMoved, MeetingStatus meeting) {
    requireFrameworkInForce(meetingMoved.startsAt());
    if (meetingMoved.startsAt().equals(meeting.startsAt())) {
      result.addViolation(
          Reason.integrity("startsAt", "The meeting is already booked for that time.")
              .withRemedy("Enter a different date or time."));
    }
    requireNotYetHeld(meeting, "moved");
    boolean otherDay = !meetingMoved.startsAt().day().equals(meeting.startsAt().day());
    if (otherDay && meeting.attended() && !begun(meeting)) {
      result.addViolation(
          Reason.integrity(
                  "startsAt", "You cannot change the date because attendance has been recorded.")
              .withRemedy("If attendance was recorded by mistake, withdraw it first."));
    }
  }

  void validateCancellation(MeetingCancelled meetingCalledOff, MeetingStatus meeting) {
    Value reason = meetingCalledOff.answers().get(REASON.id());
    if (!(reason instanceof Value.Text text) || text.text().isBlank()) {
      result.addViolation(Reason.input(REASON.id(), "Enter a reason for cancelling the meeting."));
    } else {
      REASON.validate(text).ifPresent(result::addViolation);
    }
    requireNotYetHeld(meeting, "cancelled");
  }

  /** A meeting that has taken place cannot be moved or cancelled. */
  private void requireNotYetHeld(MeetingStatus meeting, String change) {
    List<MeetingStatus.ItemStanding> taken =
        meeting.items().stream().filter(item -> item.concluded().isPresent()).toList();
    if (!taken.isEmpty()) {
      String outcome =
          taken.stream().allMatch(MeetingStatus.ItemStanding::isDeferred)
              ? "A deferral"
              : "A decision";
      result.addViolation(
          Reason.integrity(
                  "meeting",
                  outcome + " was recorded at this meeting, so it cannot be " + change + ".")
              .withRemedy("Book another meeting for any outstanding items."));
    } else if (meeting.attended() && begun(meeting)) {
      result.addViolation(
          Reason.integrity(
                  "meeting",
                  "This meeting has started and attendance has been recorded, so it cannot be "
                      + change
                      + ".")
              .withRemedy(
                  "If attendance was recorded by mistake, withdraw it first. Otherwise,"
                      + " book another meeting for any outstanding items."));
    }
  }

  private boolean begun(MeetingStatus meeting) {
    return !proposal.now().isBefore(meeting.startsAt().start());
  }
}
