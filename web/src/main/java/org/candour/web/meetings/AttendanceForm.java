package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The submitted attendance of a meeting. It is compared with the recorded attendance to derive the
 * commands to execute.
 */
record AttendanceForm(MeetingView view, FormData formData) {
  static final String WHERE = "where-";
  static final String AS = "as-";
  static final String AWAY = "away";
  private static final Set<String> PLACES = Set.of("room", "online", AWAY);

  /** An attendance command and the field that it came from. */
  record Change(MeetingCommand command, String control) {}

  List<Change> changes() {
    return view.maySit().stream().flatMap(this::change).toList();
  }

  private Stream<Change> change(Candidate candidate) {
    String control = WHERE + candidate.person();
    String where = formData.text(control);
    PersonId person = new PersonId(candidate.person());
    Optional<Attendee> here = findPresent(view, person);
    if (!PLACES.contains(where)
        || isUnchanged(here, where, formData.text(AS + candidate.person()))) {
      return Stream.empty();
    }
    if (where.equals(AWAY)) {
      return Stream.of(new Change(new AttendanceCommand.Depart(person), control));
    }
    AttendanceCommand.Arrive arrival = arrival(person, where, candidate);
    return Stream.of(
        new Change(
            here.isPresent() ? new AttendanceCommand.AttendOtherwise(arrival) : arrival, control));
  }

  /** Validates each person's location and attendance class. */
  List<FieldError> validate() {
    return view.maySit().stream().flatMap(this::validate).toList();
  }

  private Stream<FieldError> validate(Candidate candidate) {
    String control = WHERE + candidate.person();
    String where = formData.text(control);
    String capacity = formData.text(AS + candidate.person());
    if (!where.isEmpty() && !PLACES.contains(where)) {
      return Stream.of(
          FieldError.input(
              control, "Select whether " + candidate.name() + " is in the room, online or absent"));
    }
    if (!capacity.isEmpty() && attendanceClass(capacity).isEmpty()) {
      return Stream.of(
          FieldError.input(control, "Select how " + candidate.name() + " is attending"));
    }
    return Stream.empty();
  }

  private AttendanceCommand.Arrive arrival(PersonId person, String where, Candidate candidate) {
    return new AttendanceCommand.Arrive(
        person,
        attendanceClass(formData.text(AS + candidate.person())).orElse(defaultClass(candidate)),
        mode(where),
        Optional.empty());
  }

  private static boolean isUnchanged(Optional<Attendee> here, String where, String capacity) {
    return here.map(
            a ->
                !where.equals(AWAY)
                    && a.mode() == mode(where)
                    && (capacity.isEmpty() || a.as().name().equals(capacity)))
        .orElse(where.equals(AWAY));
  }

  private static MeetingMode mode(String where) {
    return where.equals("online") ? MeetingMode.REMOTE : MeetingMode.IN_ROOM;
  }

  private static Optional<AttendanceClass> attendanceClass(String code) {
    return Stream.of(AttendanceClass.values())
        .filter(value -> value.name().equals(code))
        .findFirst();
  }

  /**
   * Returns the default class: member for a seat holder, deputy for a stand-in, and otherwise in
   * attendance.
   */
  static AttendanceClass defaultClass(Candidate candidate) {
    if (candidate.seats().isEmpty()) {
      return AttendanceClass.IN_ATTENDANCE;
    }
    return candidate.seats().stream().allMatch(s -> s.endsWith("(deputy)"))
        ? AttendanceClass.DEPUTY
        : AttendanceClass.MEMBER;
  }

  static Optional<Attendee> findPresent(MeetingView view, PersonId person) {
    return view.status().present().stream().filter(a -> a.person().equals(person)).findFirst();
  }

  /**
   * Returns the command options. Attendance entered afterwards is reported as of the start of the
   * meeting.
   */
  CommandOptions options() {
    return formData.is("basis", "report")
        ? CommandOptions.now().reportedAt(view.status().startsAt())
        : CommandOptions.now();
  }
}
