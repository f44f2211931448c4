package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Happening.MeetingCalledOff;
import org.candour.journal.Happening.MeetingMoved;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * Validates the timing of a meeting: scheduling, moving and cancelling it, and when it can conclude
 * items.
 */
record TimeOfMeeting(BodyFile bodyFile, Proposal proposal, Judgement judgement) {
  private static final Field REASON =
      new Field(
          "reason", "Why it is not held", Optional.empty(), FieldKind.NARRATIVE, List.of(), true);

  /** Requires a framework that defines the body to be in force on the meeting's date. */
  void inForce(When startsAt) {
    LocalDate day = startsAt.day();
    if (bodyFile.frameworks().on(day).flatMap(f -> f.body(bodyFile.body())).isEmpty()) {
      judgement.against(
          Reason.integrity(
                  "startsAt",
                  "On "
                      + Civil.words(day)
                      + " no framework of this partnership with such a body was in force.")
              .toMend("Give a day on which one was."));
    }
  }

  /** Returns the event's time, capped at the present. */
  Instant at() {
    Instant happened = proposal.happened().last();
    return happened.isAfter(proposal.now()) ? proposal.now() : happened;
  }

  /** Refuses an arrival before the day of the meeting. */
  void reached(MeetingStanding meeting) {
    if (proposal.happened().day().isBefore(meeting.startsAt().day())) {
      judgement.against(
          Reason.integrity(
                  "happened",
                  "This meeting is on "
                      + Civil.words(meeting.startsAt().day())
                      + ", so nobody can have come to it yet.")
              .toMend("Record who is there on that day. If it is held earlier, move it first."));
    }
  }

  /**
   * A meeting can conclude items from its start until the end of the next day, in case it runs past
   * midnight.
   */
  void settles(MeetingStanding meeting) {
    LocalDate day = proposal.happened().day();
    LocalDate set = meeting.startsAt().day();
    if (at().isBefore(meeting.startsAt().start())) {
      judgement.against(
          Reason.integrity(
                  "happened",
                  "This meeting is set for "
                      + meeting.startsAt().words()
                      + ", so it cannot have settled anything before.")
              .toMend(
                  "Record it once the meeting has begun. If it began earlier, move the meeting to"
                      + " that time first."));
    } else if (day.isAfter(set.plusDays(1))) {
      judgement.against(
          Reason.integrity(
                  "happened",
                  "This meeting was on "
                      + Civil.words(set)
                      + ", so it cannot settle anything on "
                      + Civil.words(day)
                      + ".")
              .toMend(
                  "If it was settled then, record it as a report with that time. Otherwise call"
                      + " another meeting."));
    }
  }

  void moved(MeetingMoved it, MeetingStanding meeting) {
    inForce(it.startsAt());
    if (it.startsAt().equals(meeting.startsAt())) {
      judgement.against(
          Reason.integrity("startsAt", "The meeting is set for that time already.")
              .toMend("Give another time, or leave it as it is."));
    }
    stillOpen(meeting, "moved");
    boolean otherDay = !it.startsAt().day().equals(meeting.startsAt().day());
    if (otherDay && meeting.attended() && !begun(meeting)) {
      judgement.against(
          Reason.integrity(
                  "startsAt", "People are recorded as having come, so it is not on another day.")
              .toMend("If they were recorded by mistake, withdraw their arrivals first."));
    }
  }

  void calledOff(MeetingCalledOff it, MeetingStanding meeting) {
    Value reason = it.answers().get(REASON.id());
    if (!(reason instanceof Value.Text text) || text.text().isBlank()) {
      judgement.against(Reason.input(REASON.id(), "Say why the meeting is not held."));
    } else {
      REASON.wrongWith(text).ifPresent(judgement::against);
    }
    stillOpen(meeting, "called off");
  }

  /** A meeting that has taken place cannot be moved or cancelled. */
  private void stillOpen(MeetingStanding meeting, String what) {
    if (meeting.items().stream().anyMatch(item -> item.concluded().isPresent())) {
      judgement.against(
          Reason.integrity(
                  "meeting",
                  "Something was decided at this meeting, so it can no longer be " + what + ".")
              .toMend("Set another meeting for what is still open."));
    } else if (meeting.attended() && begun(meeting)) {
      judgement.against(
          Reason.integrity(
                  "meeting",
                  "This meeting has begun and people are recorded as having come, so it can no"
                      + " longer be "
                      + what
                      + ".")
              .toMend(
                  "If they were recorded by mistake, withdraw their arrivals first. Otherwise set"
                      + " another meeting for what is still open."));
    }
  }

  private boolean begun(MeetingStanding meeting) {
    return !proposal.now().isBefore(meeting.startsAt().start());
  }
}
