package org.candour.engine.meetings;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Determines who confirms the minutes of a meeting. */
public record MinutesConfirmers(BodyFile bodyFile, MeetingStatus meeting) {

  /** Returns everyone who chaired, in order. */
  public List<PersonId> chaired() {
    return turnsInChair().distinct().toList();
  }

  private Stream<PersonId> turnsInChair() {
    return bodyFile
        .journal()
        .active(ChairTaken.class)
        .filter(turn -> turn.meeting().equals(meeting.meeting()))
        .map(ChairTaken::person);
  }

  /**
   * Returns the last chair. If no chair is recorded, or they no longer have a role, returns the
   * members who attended. Anyone with a conflict of interest in a case on the agenda cannot read
   * all the minutes, and is returned only if every other member has one too.
   */
  public List<PersonId> at(Instant moment) {
    return at(moment, person -> false);
  }

  /** The same, followed by the members who can stand in if the chair is away. */
  public List<PersonId> at(Instant moment, Predicate<PersonId> isAway) {
    Appointments appointments = bodyFile.appointments().at(moment);
    List<PersonId> chair =
        turnsInChair()
            .reduce((earlier, later) -> later)
            .filter(person -> hasRole(appointments, person, moment))
            .stream()
            .toList();
    List<PersonId> members =
        Stream.concat(meeting.present().stream(), meeting.left().stream())
            .filter(attendee -> attendee.as().seated())
            .map(Attendee::person)
            .distinct()
            .filter(person -> hasRole(appointments, person, moment))
            .toList();
    List<PersonId> usual =
        Stream.of(withoutConflict(chair), withoutConflict(members), chair)
            .filter(people -> !people.isEmpty())
            .findFirst()
            .orElse(members);
    return usual.stream().allMatch(isAway)
        ? Stream.concat(usual.stream(), withoutConflict(members).stream()).distinct().toList()
        : usual;
  }

  /** Returns everyone who could be asked. The engine does not know who is away. */
  List<PersonId> withStandIns(Instant moment) {
    return at(moment, person -> true);
  }

  /** Returns the refusal of anyone else. */
  public static Reason refusal() {
    return Reason.integrity("chair", "That person cannot confirm the minutes of this meeting.")
        .withRemedy("Send them to the person who chaired it.");
  }

  /** Returns whether a member who attended is free to read every item. */
  public boolean anyWithoutConflict(Instant moment) {
    return !withoutConflict(at(moment)).isEmpty();
  }

  private List<PersonId> withoutConflict(List<PersonId> people) {
    return people.stream()
        .filter(
            person ->
                bodyFile.cases().values().stream()
                    .noneMatch(summary -> summary.excluded().contains(person)))
        .toList();
  }

  private static boolean hasRole(Appointments appointments, PersonId person, Instant moment) {
    return !appointments.heldBy(person, LondonTime.dayOf(moment)).isEmpty();
  }
}
