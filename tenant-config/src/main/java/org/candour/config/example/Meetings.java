package org.candour.config.example;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.body.Attendee;
import org.candour.body.Chair;
import org.candour.body.Mode;
import org.candour.criteria.Facts;
import org.candour.engine.Engine;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.ruling.Ruling;
import org.candour.framework.Constitution;
import org.candour.journal.Happening;
import org.candour.journal.Sitting;
import org.candour.quorum.Filled;
import org.candour.quorum.vote.Poll;
import org.candour.quorum.vote.VoteVerdict;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.At;

/**
 * Runs an example's meetings: through the body's journal if a case is on the agenda, otherwise
 * against the rules alone.
 */
record Meetings(ExampleRun run) {
  /** The keyword for a meeting with no chair. */
  private static final String NOBODY = "nobody";

  /** A review step on a body's agenda. */
  record Item(String review, String step, String body) {}

  /** Holds a meeting at which a body decides, settles or escalates one step. */
  EngineReply hold(Deed deed, Item of, Act.Meeting called, Function<Sitting, Happening> does) {
    String body = of.body();
    Constitution constitution = constitution(body);
    Act.Meeting meeting = chaired(called, constitution);
    String id = "meeting-" + (run.meetings() + 1);
    List<Happening> what = new ArrayList<>();
    what.add(
        new Happening.MeetingCalled(id, deed.happened().orElse(new At(run.now())), Mode.IN_ROOM));
    what.add(new Happening.ItemListed(id, id + "-item", ExampleRun.CASE, of.review(), of.step()));
    meeting.present().forEach((who, part) -> what.add(arrival(id, who, part, constitution)));
    meeting
        .chair()
        .filter(who -> !who.equals(NOBODY))
        .ifPresent(who -> what.add(new Happening.ChairTaken(id, person(who))));
    meeting
        .interests()
        .forEach(who -> what.add(new Happening.InterestDeclared(id, id + "-item", person(who))));
    Deed asTeam =
        new Deed(
            deed.place(),
            Optional.empty(),
            Optional.empty(),
            deed.happened(),
            Optional.empty(),
            Optional.empty(),
            deed.act());
    Ruling met = run.saysIn(body, asTeam, run.team(), what);
    if (met instanceof Ruling.Refused) {
      return EngineReply.of(met);
    }
    ItemStanding item =
        Engine.assess(run.bodyFile(body), id, run.now()).orElseThrow().items().get(0);
    Sitting sitting =
        item.sitting().voting(turnout().votes(meeting, item.sitting().present(), constitution));
    Ruling ruling = run.says(deed, deed.by().orElse(run.team()), List.of(does.apply(sitting)));
    return EngineReply.of(ruling)
        .at(
            constitution.on(meeting.business()),
            Optional.of(item.quorum()),
            Optional.of(
                constitution
                    .voting()
                    .judge(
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
  private Act.Meeting chaired(Act.Meeting meeting, Constitution constitution) {
    if (meeting.chair().isPresent()) {
      return meeting.chair().filter(NOBODY::equals).isPresent()
          ? meeting
          : meeting.chairedBy(meeting.chair().get());
    }
    Chair chair =
        constitution.body().chair().chair(run.facts(), run.today(), run.framework().register());
    return turnout().people().stream()
        .filter(who -> mayChair(who, chair, meeting))
        .min(Comparator.comparing(who -> !meeting.present().containsKey(who)))
        .map(meeting::chairedBy)
        .orElse(meeting);
  }

  private boolean mayChair(String who, Chair chair, Act.Meeting meeting) {
    Set<String> posts = run.appointments().postsOf(person(who), run.today());
    boolean turn = chair.agency().isPresent() && chair.agency().equals(run.agencyOf(who));
    return posts.stream().anyMatch(chair.posts()::contains)
        || (turn && meeting.present().containsKey(who));
  }

  private Happening arrival(String meeting, String who, Act.Part part, Constitution constitution) {
    return new Happening.Arrived(
        meeting,
        person(who),
        run.agencyOf(who),
        Optional.empty(),
        part.as().orElseGet(() -> turnout().as(who, constitution.body())),
        part.mode());
  }

  /**
   * Evaluates quorum, votes and chair for the example's facts, without recording a meeting. Refuses
   * ineligible voters and an ineligible chair.
   */
  EngineReply meet(Act.Meet it, Facts ofExample) {
    Constitution constitution = constitution(it.body()).on(it.meeting().business());
    Facts facts = run.opened() ? run.facts() : ofExample;
    List<Attendee> present = new ArrayList<>();
    it.meeting()
        .present()
        .forEach(
            (who, part) ->
                present.addAll(turnout().attendees(who, part, constitution.body(), facts)));
    LocalDate day = run.today();
    Filled filled =
        Filled.of(
            constitution.body().seatsFor(facts),
            turnout().seating(constitution.body()).filled(day, facts));
    VoteVerdict vote =
        constitution.voting().judge(poll(it.meeting(), present, constitution, facts));
    Chair chair = constitution.body().chair().chair(facts, day, run.framework().register());
    return EngineReply.refusing(
            Stream.concat(
                    inTheChair(it.meeting(), present, chair).stream()
                        .map(r -> constitution.chairRule().map(r::restingOn).orElse(r)),
                    vote.refused().stream()
                        .map(r -> constitution.votingRule().map(r::restingOn).orElse(r)))
                .toList())
        .at(
            constitution,
            Optional.of(constitution.quorum().judge(present, filled)),
            Optional.of(vote),
            Optional.of(chair));
  }

  /** Returns the reason, if any, why the person that the example names cannot chair. */
  private static Optional<Reason> inTheChair(
      Act.Meeting meeting, List<Attendee> present, Chair chair) {
    List<Attendee> chairing =
        present.stream()
            .filter(
                one ->
                    meeting.chair().map(Meetings::person).filter(one.person()::equals).isPresent())
            .toList();
    return chairing.stream()
            .anyMatch(one -> chair.allows(one, present) || chair.mayBeChosen(one, present))
        ? Optional.empty()
        : chairing.stream()
            .findFirst()
            .flatMap(chair::refusal)
            .map(says -> Reason.integrity("chair", says));
  }

  private Poll poll(
      Act.Meeting meeting, List<Attendee> present, Constitution constitution, Facts facts) {
    return new Poll(
        constitution.body().seatsFor(facts),
        present,
        turnout().votes(meeting, present, constitution),
        meeting.chair().filter(who -> !who.equals(NOBODY)).map(Meetings::person),
        meeting.business(),
        facts);
  }

  private Constitution constitution(String body) {
    return Optional.ofNullable(run.framework().bodies().get(body))
        .orElseThrow(() -> new Cannot("There is no body “" + body + "”."));
  }

  private static PersonId person(String who) {
    return ExamplePeople.person(who);
  }

  /** Returns a meeting of the body with a member in every filled place. */
  Act.Meeting full(String body) {
    return turnout().full(constitution(body).body());
  }

  private Turnout turnout() {
    return new Turnout(run);
  }
}
