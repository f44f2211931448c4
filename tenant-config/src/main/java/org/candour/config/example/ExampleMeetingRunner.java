package org.candour.config.example;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.Chair;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.SeatOccupancy;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.decisions.SittingReadiness;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.Ruling;

/**
 * Runs an example's meetings: through the body's journal if a case is on the agenda, otherwise
 * against the rules alone.
 */
record ExampleMeetingRunner(ExampleRun run) {
  /** The keyword for a meeting with no chair. */
  private static final String NO_CHAIR = "nobody";

  /** A review step on a body's agenda. */
  record Item(String review, String step, String body) {}

  /** Holds a meeting at which a body decides, settles or escalates one step. */
  EngineReply hold(
      ExampleAction action,
      Item of,
      ExampleCommand.Meeting called,
      Function<Sitting, JournalEvent> does) {
    String body = of.body();
    Constitution constitution = constitution(body);
    ExampleCommand.Meeting meeting = withChair(called, constitution);
    String id = "meeting-" + (run.meetings() + 1);
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new MeetingEvent.MeetingCalled(
            id, action.happened().orElse(new AtInstant(run.now())), MeetingMode.IN_ROOM));
    events.add(
        new AgendaEvent.ItemListed(id, id + "-item", InMemoryJournal.CASE, of.review(), of.step()));
    meeting
        .present()
        .forEach((personName, part) -> events.add(arrival(id, personName, part, constitution)));
    meeting
        .chair()
        .filter(personName -> !personName.equals(NO_CHAIR))
        .ifPresent(
            personName -> events.add(new AttendanceEvent.ChairTaken(id, person(personName))));
    meeting
        .interests()
        .forEach(
            personName ->
                events.add(new AgendaEvent.InterestDeclared(id, id + "-item", person(personName))));
    ExampleAction asTeam =
        new ExampleAction(
            action.location(),
            Optional.empty(),
            Optional.empty(),
            action.happened(),
            Optional.empty(),
            Optional.empty(),
            action.command());
    Ruling met = run.submitToBody(body, asTeam, run.businessUnitMember(), events);
    if (met instanceof Ruling.Refused) {
      return EngineReply.of(met);
    }
    ItemStanding item =
        Engine.assess(run.bodyFile(body), id, run.now()).orElseThrow().items().get(0);
    Sitting sitting =
        item.sitting().voting(turnout().votes(meeting, item.sitting().present(), constitution));
    run.declareFor(
        action, new SittingReadiness(sitting).members().stream().map(Attendee::person).toList());
    Ruling ruling =
        run.submit(
            action, action.by().orElse(run.businessUnitMember()), List.of(does.apply(sitting)));
    return EngineReply.of(ruling)
        .withMeeting(
            constitution.on(meeting.business()),
            Optional.of(item.quorum()),
            Optional.of(
                constitution
                    .voting()
                    .evaluate(
                        new Poll(
                            constitution.body().seatsFor(run.facts()),
                            sitting.present(),
                            sitting.votes(),
                            sitting.chair(),
                            meeting.business(),
                            run.facts()))),
            Optional.empty());
  }

  /**
   * Adds an eligible chair, unless the example names one or states that there is none. An absent
   * holder of the chair's post is added as in attendance.
   */
  private ExampleCommand.Meeting withChair(
      ExampleCommand.Meeting meeting, Constitution constitution) {
    if (meeting.chair().isPresent()) {
      return meeting.chair().filter(NO_CHAIR::equals).isPresent()
          ? meeting
          : meeting.chairedBy(meeting.chair().get());
    }
    Chair chair =
        constitution.body().chair().chair(run.facts(), run.today(), run.framework().register());
    if (chair.seat().isPresent()) {
      // Adding an absent member would change the quorum, so the next in line among those present
      // chairs.
      return Stream.concat(Stream.of(chair), chair.vice().stream())
          .flatMap(
              next ->
                  meeting.present().keySet().stream()
                      .filter(
                          name ->
                              chairsAsMember(name, next, constitution.body())
                                  || canChair(name, next, meeting)))
          .findFirst()
          .or(() -> meeting.present().keySet().stream().sorted().findFirst())
          .map(meeting::chairedBy)
          .orElse(meeting);
    }
    return turnout().people().stream()
        .filter(personName -> canChair(personName, chair, meeting))
        .min(Comparator.comparing(personName -> !meeting.present().containsKey(personName)))
        .map(meeting::chairedBy)
        .orElse(meeting);
  }

  private boolean canChair(String personName, Chair chair, ExampleCommand.Meeting meeting) {
    Set<String> posts = run.appointments().postsOf(person(personName), run.today());
    boolean turn = chair.agency().isPresent() && chair.agency().equals(run.agencyOf(personName));
    return posts.stream().anyMatch(chair.posts()::contains)
        || (turn && meeting.present().containsKey(personName));
  }

  private boolean chairsAsMember(String personName, Chair chair, Body body) {
    List<Appointment> held = run.appointments().heldBy(person(personName), run.today());
    return chair.seat().filter(seat -> body.isFilledThrough(seat, held)).isPresent();
  }

  private JournalEvent arrival(
      String meeting, String personName, ExampleCommand.Part part, Constitution constitution) {
    return new AttendanceEvent.Arrived(
        meeting,
        person(personName),
        run.agencyOf(personName),
        Optional.empty(),
        part.as().orElseGet(() -> turnout().attendanceClass(personName, constitution.body())),
        part.mode());
  }

  /**
   * Evaluates quorum, votes and chair for the example's facts, without recording a meeting. Refuses
   * ineligible voters and an ineligible chair.
   */
  EngineReply meet(ExampleCommand.Meet meet, Facts ofExample) {
    Constitution constitution = constitution(meet.body()).on(meet.meeting().business());
    Facts facts = run.isCaseOpened() ? run.facts() : ofExample;
    List<Attendee> present = new ArrayList<>();
    meet.meeting()
        .present()
        .forEach(
            (personName, part) ->
                present.addAll(turnout().attendees(personName, part, constitution.body(), facts)));
    LocalDate day = run.today();
    SeatOccupancy occupancy =
        SeatOccupancy.of(
            constitution.body().seatsFor(facts),
            turnout().seating(constitution.body()).filled(day, facts));
    VoteVerdict vote =
        constitution.voting().evaluate(poll(meet.meeting(), present, constitution, facts));
    Chair chair = constitution.body().chair().chair(facts, day, run.framework().register());
    return EngineReply.refusing(
            Stream.concat(
                    chairRefusal(meet.meeting(), present, chair).stream()
                        .map(r -> constitution.chairRule().map(r::withRule).orElse(r)),
                    vote.refused().stream()
                        .map(r -> constitution.votingRule().map(r::withRule).orElse(r)))
                .toList())
        .withMeeting(
            constitution,
            Optional.of(constitution.quorum().evaluate(present, occupancy)),
            Optional.of(vote),
            Optional.of(chair));
  }

  /** Returns the reason, if any, why the person that the example names cannot chair. */
  private static Optional<Reason> chairRefusal(
      ExampleCommand.Meeting meeting, List<Attendee> present, Chair chair) {
    List<Attendee> chairing =
        present.stream()
            .filter(
                attendee ->
                    meeting
                        .chair()
                        .map(ExampleMeetingRunner::person)
                        .filter(attendee.person()::equals)
                        .isPresent())
            .toList();
    return chairing.stream()
            .anyMatch(
                attendee -> chair.allows(attendee, present) || chair.mayBeChosen(attendee, present))
        ? Optional.empty()
        : chairing.stream()
            .findFirst()
            .flatMap(chair::refusal)
            .map(message -> Reason.integrity("chair", message));
  }

  private Poll poll(
      ExampleCommand.Meeting meeting,
      List<Attendee> present,
      Constitution constitution,
      Facts facts) {
    return new Poll(
        constitution.body().seatsFor(facts),
        present,
        turnout().votes(meeting, present, constitution),
        meeting
            .chair()
            .filter(personName -> !personName.equals(NO_CHAIR))
            .map(ExampleMeetingRunner::person),
        meeting.business(),
        facts);
  }

  private Constitution constitution(String body) {
    return Optional.ofNullable(run.framework().bodies().get(body))
        .orElseThrow(() -> new InvalidExampleException("There is no body “" + body + "”."));
  }

  private static PersonId person(String personName) {
    return ExamplePeople.person(personName);
  }

  /** Returns a meeting of the body with a member in every filled place. */
  ExampleCommand.Meeting fullAttendance(String body) {
    return turnout().fullAttendance(constitution(body).body());
  }

  private ExampleAttendanceBuilder turnout() {
    return new ExampleAttendanceBuilder(run);
  }
}
