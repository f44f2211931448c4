package org.candour.application.meetings.minutes;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Register;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MinutesConfirmers;

/** Lists who came to a meeting and who did not. This is the only place that gives their roles. */
record AttendanceRows(MinutesGenerator of, ItemAttendance byItem) {

  List<Row> all() {
    List<PersonId> chaired = new MinutesConfirmers(of.bodyFile(), of.meeting()).chaired();
    List<Attendee> present =
        each(
                attendee ->
                    chaired.contains(attendee.person())
                        || (attendee.as().seated() && !advises(attendee)))
            .stream()
            .sorted(Comparator.comparing(attendee -> !chaired.contains(attendee.person())))
            .toList();
    List<Attendee> advisers =
        each(attendee -> advises(attendee) && !isAmong(attendee.person(), present));
    boolean repeats = of.layout().isBefore(MinutesLayout.GUEST_CHAIRS);
    List<Attendee> listed = Stream.concat(present.stream(), advisers.stream()).toList();
    List<Attendee> guests =
        each(
            attendee ->
                !attendee.as().seated() && (repeats || !isAmong(attendee.person(), listed)));

    List<Row> rows = new ArrayList<>();
    if (of.attended().isEmpty()) {
      rows.add(Row.named("Present", new Passage.Words("No attendance was recorded.")));
    } else if (!present.isEmpty()) {
      List<Passage> lines = new ArrayList<>();
      for (Attendee member : present) {
        String rest = marks(member, chaired.contains(member.person())) + role(member);
        lines.add(new Passage.RunIn(of.name(member.person()), rest));
      }
      rows.add(new Row("Present", true, "", lines));
    }
    if (chaired.isEmpty() && !of.attended().isEmpty()) {
      rows.add(Row.named("Chair", new Passage.Words("Not recorded")));
    }
    add(
        rows,
        Plural.choose(advisers.size(), "Adviser", "Advisers"),
        advisers.stream().map(adviser -> named(adviser) + role(adviser)));
    add(
        rows,
        "In attendance",
        guests.stream()
            .map(guest -> named(guest) + (isAmong(guest.person(), present) ? "" : role(guest))));

    List<Invitee> missing =
        new Invitees(of.bodyFile(), of.meeting())
            .all().stream().filter(invitee -> !isAmong(invitee.person(), of.attended())).toList();
    add(rows, "Apologies", missing.stream().filter(Invitee::apologises).map(this::absentee));
    add(
        rows,
        "Absent",
        missing.stream()
            .filter(invitee -> !invitee.apologises() && !invitee.seats().isEmpty())
            .map(this::absentee));
    return rows;
  }

  /** Whether the attendee has a seat that neither votes nor counts towards the quorum. */
  static boolean advises(Attendee attendee) {
    return attendee.seat().isPresent()
        && attendee.as().seated()
        && !attendee.terms().countsOrVotes();
  }

  /** Lists a person once, however many seats they have. */
  private List<Attendee> each(Predicate<Attendee> wanted) {
    Map<PersonId, Attendee> byPerson = new LinkedHashMap<>();
    of.attended().stream()
        .filter(wanted)
        .forEach(attendee -> byPerson.putIfAbsent(attendee.person(), attendee));
    return List.copyOf(byPerson.values());
  }

  private static boolean isAmong(PersonId person, List<Attendee> attendees) {
    return attendees.stream().anyMatch(attendee -> attendee.person().equals(person));
  }

  private static void add(List<Row> rows, String label, Stream<String> people) {
    String lines = people.collect(Collectors.joining("\n"));
    if (!lines.isEmpty()) {
      rows.add(Row.named(label, new Passage.Words(lines)));
    }
  }

  private String named(Attendee attendee) {
    return of.name(attendee.person()) + marks(attendee, false);
  }

  private String marks(Attendee attendee, boolean chaired) {
    List<String> marks = new ArrayList<>();
    if (chaired) {
      marks.add("chair");
    }
    if (attendee.as() == AttendanceClass.DEPUTY) {
      marks.add("deputy");
    }
    if (attendee.as() == AttendanceClass.PRESENTER) {
      marks.add("presenting");
    }
    if (attendee.mode() == MeetingMode.REMOTE && of.meeting().mode() != MeetingMode.REMOTE) {
      marks.add("online");
    }
    marks.addAll(byItem.marks(attendee.person()));
    return marks.isEmpty() ? "" : " (" + String.join(", ", marks) + ")";
  }

  private String absentee(Invitee invitee) {
    Appointments appointments = of.bodyFile().appointments();
    return of.name(invitee.person())
        + role(
            invitee.person(),
            appointments.postsOf(invitee.person(), day()),
            appointments.agenciesOf(invitee.person(), day()).stream().sorted().findFirst())
        + invitee
            .reply()
            .flatMap(MeetingEvent.MeetingInvitationAnswered::deputy)
            .filter(deputy -> isAmong(deputy, of.attended()))
            .map(deputy -> " (represented by " + of.name(deputy) + ")")
            .orElse("");
  }

  private String role(Attendee attendee) {
    return role(attendee.person(), attendee.posts(), attendee.agency());
  }

  /** Returns what follows a name: the post, and the agency unless the post names it. */
  private String role(PersonId person, Set<String> posts, Optional<String> agency) {
    Register register = of.bodyFile().frameworks().on(day()).orElseThrow().register();
    Optional<String> post =
        posts.stream()
            .sorted()
            .findFirst()
            .or(() -> of.bodyFile().appointments().firstReviewRoleOf(person, day()))
            .map(register::postName);
    Optional<String> employer =
        agency
            .map(register::agencyName)
            .filter(name -> post.filter(title -> Register.mentionsAgency(title, name)).isEmpty());
    return Stream.concat(post.stream(), employer.stream())
        .map(", "::concat)
        .collect(Collectors.joining());
  }

  private LocalDate day() {
    return of.meeting().startsAt().day();
  }
}
