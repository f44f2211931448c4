package org.candour.config.example;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.SeatOffer;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.quorum.vote.VotingNotSet;

/** Builds the attendees, seats and votes for an example's meetings. */
record ExampleAttendanceBuilder(ExampleRun run) {
  /**
   * Returns member if the person is eligible, otherwise deputy. Falls back to member, which the
   * engine then refuses.
   */
  AttendanceClass attendanceClass(String personName, Body body) {
    return offers(personName, body, run.facts()).stream()
        .map(SeatOffer::as)
        .sorted()
        .findFirst()
        .orElse(AttendanceClass.MEMBER);
  }

  private List<SeatOffer> offers(String personName, Body body, Facts facts) {
    return seating(body)
        .of(ExamplePeople.person(personName), personName, run.today(), facts)
        .offers();
  }

  SeatResolver seating(Body body) {
    return new SeatResolver(run.framework().register(), body, run.appointments());
  }

  List<Attendee> attendees(String personName, ExampleCommand.Part part, Body body, Facts facts) {
    Set<String> posts = run.appointments().postsOf(ExamplePeople.person(personName), run.today());
    AttendanceClass attendanceClass = part.as().orElseGet(() -> attendanceClass(personName, body));
    List<Attendee> seated =
        attendanceClass.seated()
            ? offers(personName, body, facts).stream()
                .filter(offer -> offer.as() == attendanceClass)
                .map(o -> o.toAttendee(posts, part.mode(), personName, run.framework().register()))
                .toList()
            : List.of();
    if (!seated.isEmpty()) {
      return seated;
    }
    return List.of(
        Attendee.guest(
            ExamplePeople.person(personName),
            run.agencyOf(personName),
            attendanceClass.seated() ? AttendanceClass.INVITEE : attendanceClass,
            part.mode(),
            personName));
  }

  /** Builds the votes. Every seated attendee votes in favour unless the example says otherwise. */
  List<Vote> votes(
      ExampleCommand.Meeting meeting, List<Attendee> present, Constitution constitution) {
    boolean asked =
        meeting.votes()
            || !meeting.against().isEmpty()
            || !(constitution.voting() instanceof VotingNotSet);
    if (!asked) {
      return List.of();
    }
    List<Vote> votes = new ArrayList<>();
    for (Attendee attendee : present) {
      String personName = attendee.person().value();
      if (attendee.seat().isPresent()
          && !meeting.silent().contains(personName)
          && votes.stream().noneMatch(v -> v.person().equals(attendee.person()))
          && (attendee.terms().votes() || meeting.votes())) {
        votes.add(new Vote(attendee.person(), attendee.seat().get(), ballot(meeting, personName)));
      }
    }
    meeting
        .chair()
        .ifPresent(
            chair ->
                meeting
                    .casting()
                    .ifPresent(
                        ballot -> votes.add(Vote.casting(ExamplePeople.person(chair), ballot))));
    return votes;
  }

  private static Ballot ballot(ExampleCommand.Meeting meeting, String personName) {
    if (meeting.against().contains(personName)) {
      return Ballot.NO;
    }
    return meeting.abstain().contains(personName) ? Ballot.ABSTAIN : Ballot.AYE;
  }

  /** Returns a meeting of the body with a member in every filled place. */
  ExampleCommand.Meeting fullAttendance(Body body) {
    Facts facts = run.facts();
    Map<String, ExampleCommand.Part> present = new LinkedHashMap<>();
    Map<String, Integer> taken = new HashMap<>();
    for (String personName : people()) {
      offers(personName, body, facts).stream()
          .filter(offer -> offer.as() == AttendanceClass.MEMBER)
          .map(SeatOffer::seat)
          .filter(seat -> taken.getOrDefault(seat.id(), 0) < seat.places())
          .findFirst()
          .ifPresent(
              seat -> {
                taken.merge(seat.id(), 1, Integer::sum);
                present.put(personName, ExampleCommand.Part.inRoomAs(AttendanceClass.MEMBER));
              });
    }
    return new ExampleCommand.Meeting(
        present,
        Set.of(),
        Set.of(),
        Set.of(),
        Set.of(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty());
  }

  List<String> people() {
    return run.appointments().all().stream().map(a -> a.person().value()).distinct().toList();
  }
}
