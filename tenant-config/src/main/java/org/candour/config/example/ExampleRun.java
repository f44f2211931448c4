package org.candour.config.example;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.body.Actor;
import org.candour.body.Programme;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Appointments;
import org.candour.body.frequency.Occurrences;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.people.AppointmentRuling;
import org.candour.engine.people.Nomination;
import org.candour.engine.people.Unheld;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Subject;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.Civil;
import org.candour.time.When;
import org.candour.time.WorkingCalendar;

/**
 * The in-memory state of a running example: one case, its bodies' meetings and the current time.
 */
final class ExampleRun {
  static final String CASE = "case";
  private static final Instant FIRST_MORNING = Instant.parse("2026-03-02T09:00:00Z");

  private final Framework framework;
  private final WorkingCalendar calendar;
  private final List<Entry> journal = new ArrayList<>();
  private final Map<String, List<Entry>> bodies = new HashMap<>();
  private final Map<String, String> reviews = new HashMap<>();
  private final Map<String, List<Programme.Held>> held = new HashMap<>();
  private final Map<String, List<Occurrences.Time>> fulfilled = new HashMap<>();
  private final List<Occurrences.Occurrence> came = new ArrayList<>();
  private final Set<Appointment> named;
  private Appointments appointments;
  private Instant now = FIRST_MORNING;

  /** The cached assessment of the case, cleared when an event is recorded or time passes. */
  private Optional<Assessment> standing = Optional.empty();

  ExampleRun(Framework framework, WorkingCalendar calendar, Example example) {
    this.framework = inForce(framework, example);
    this.calendar = calendar;
    this.named = new HashSet<>(example.people());
    this.appointments = ExamplePeople.of(framework, example);
  }

  private ExampleRun(ExampleRun other) {
    framework = other.framework;
    calendar = other.calendar;
    named = new HashSet<>(other.named);
    appointments = other.appointments;
    now = other.now;
    journal.addAll(other.journal);
    reviews.putAll(other.reviews);
    other.bodies.forEach((body, all) -> bodies.put(body, new ArrayList<>(all)));
    other.held.forEach((body, all) -> held.put(body, new ArrayList<>(all)));
    other.fulfilled.forEach((duty, all) -> fulfilled.put(duty, new ArrayList<>(all)));
    came.addAll(other.came);
  }

  /** Returns an independent copy, so that another example can branch from this state. */
  ExampleRun copy() {
    return new ExampleRun(this);
  }

  /** Backdates the framework to the example's first day if it takes effect later. */
  private static Framework inForce(Framework framework, Example example) {
    LocalDate first =
        Civil.dayOf(
            Stream.concat(example.given().stream(), Stream.of(example.when()))
                .flatMap(deed -> deed.at().stream())
                .reduce((one, other) -> one.isBefore(other) ? one : other)
                .orElse(FIRST_MORNING));
    return framework.inForceFrom().isAfter(first)
        ? framework.as(framework.version(), first)
        : framework;
  }

  Framework framework() {
    return framework;
  }

  Appointments appointments() {
    return appointments;
  }

  /** Returns the posts that every agency must fill but that are vacant today. */
  List<Unheld> unheld() {
    return Engine.unheld(framework, appointments, today());
  }

  Instant now() {
    return now;
  }

  LocalDate today() {
    return Civil.dayOf(now);
  }

  void passTo(Optional<Instant> later) {
    later.ifPresent(at -> now = at);
    standing = Optional.empty();
  }

  /** Returns the id of the review of this type, allocating one if needed. */
  String review(String type) {
    return reviews.computeIfAbsent(type, t -> "review-" + (reviews.size() + 1));
  }

  boolean opened() {
    return !journal.isEmpty();
  }

  private History history() {
    return new History(List.of(framework));
  }

  CaseFile caseFile() {
    Map<String, List<LocalDate>> meetings = new HashMap<>();
    held.forEach((body, all) -> meetings.put(body, all.stream().map(Programme.Held::day).toList()));
    return new CaseFile(
        Subject.ofCase(CASE), journal, history(), calendar.meeting(meetings), appointments);
  }

  Assessment standing() {
    Assessment read = standing.orElseGet(() -> Engine.assess(caseFile(), now, now));
    standing = Optional.of(read);
    return read;
  }

  Facts facts() {
    return standing().facts();
  }

  ReviewStanding standing(String type) {
    return standing()
        .review(review(type))
        .orElseThrow(() -> new Cannot("There is no such review in the case yet."));
  }

  /** Returns the status of a case duty, or of a step in the review of this type. */
  StepStanding step(String type, String step) {
    return standing()
        .itself()
        .flatMap(its -> its.step(step))
        .or(() -> standing(type).step(step))
        .orElseThrow(() -> new Cannot("The review has no step “" + step + "”."));
  }

  /** Returns the case as visible to the person. */
  VisibleCase seen(String who) {
    return Engine.seen(caseFile(), standing(), ExamplePeople.person(who));
  }

  /** Returns whether the person has access to the case. */
  boolean opens(String who) {
    return Engine.opens(caseFile(), standing(), ExamplePeople.person(who)).open();
  }

  /**
   * Returns who settles a disagreement about a decision: the owner of the current escalation level,
   * or of the first if none has been reached.
   */
  Optional<Owner> settles(String type, Step step) {
    Optional<OnLadder> at =
        standing()
            .review(review(type))
            .flatMap(r -> r.step(step.id()))
            .flatMap(StepStanding::ladder);
    Optional<String> ladder =
        step instanceof Step.Decision decision ? decision.ladder() : Optional.empty();
    return at.isPresent()
        ? at.flatMap(its -> its.settles(facts()))
        : ladder.map(framework.ladders()::get).flatMap((Ladder its) -> its.settles(facts()));
  }

  /** Submits events to the engine and appends them to the case journal if they are accepted. */
  Ruling says(Deed deed, String by, List<Happening> what) {
    Ruling ruling = Engine.admit(caseFile(), proposal(deed, by, what));
    if (ruling instanceof Ruling.Admitted admitted) {
      journal.addAll(admitted.entries());
      standing = Optional.empty();
    }
    return ruling;
  }

  /** Submits an event as a report rather than an act, dated now by default. */
  Ruling reports(Deed deed, String by, Happening what) {
    Deed report =
        new Deed(
            deed.place(),
            deed.at(),
            deed.by(),
            deed.happened().or(() -> Optional.of(new At(now))),
            deed.why(),
            deed.review(),
            deed.act());
    return says(report, by, List.of(what));
  }

  /** Submits events to a body's journal. */
  Ruling saysIn(String body, Deed deed, String by, List<Happening> what) {
    Ruling ruling = Engine.admit(bodyFile(body), proposal(deed, by, what));
    if (ruling instanceof Ruling.Admitted admitted) {
      bodies.computeIfAbsent(body, b -> new ArrayList<>()).addAll(admitted.entries());
    }
    return ruling;
  }

  /**
   * Makes an appointment, first vacating the position unless the example itself named its holder.
   */
  AppointmentRuling appoint(
      Appointment proposed, Map<String, Value> declared, Optional<String> why) {
    Appointments others =
        new Appointments(
            appointments.all().stream()
                .filter(a -> named.contains(a) || !a.holding().equals(proposed.holding()))
                .toList());
    AppointmentRuling ruling =
        Engine.appoint(new Nomination(framework, others, proposed, new Facts(declared), why));
    if (ruling.admitted()) {
      List<Appointment> all = new ArrayList<>(others.all());
      all.add(proposed);
      appointments = new Appointments(all);
      standing = Optional.empty();
      named.add(proposed);
    }
    return ruling;
  }

  BodyFile bodyFile(String body) {
    Map<String, Integer> versions = new HashMap<>();
    Assessment read = standing();
    read.reviews().forEach(r -> versions.put(r.review(), r.version()));
    return new BodyFile(
        body,
        bodies.getOrDefault(body, List.of()),
        history(),
        calendar,
        appointments,
        Map.of(CASE, new BodyFile.CaseSummary(read.facts(), versions)));
  }

  /** Returns the history of standing duties, including what the case itself shows. */
  DutyHistory practice() {
    DutyHistory all = new DutyHistory(held, fulfilled, came, List.of());
    return opened() ? all.seenIn(framework, List.of(standing())) : all;
  }

  WorkingCalendar calendar() {
    return calendar;
  }

  void practise(Map<String, List<Programme.Held>> meetings) {
    meetings.forEach((body, all) -> held.computeIfAbsent(body, b -> new ArrayList<>()).addAll(all));
    standing = Optional.empty();
  }

  void fulfil(Map<String, List<Occurrences.Time>> done) {
    done.forEach(
        (duty, all) -> fulfilled.computeIfAbsent(duty, d -> new ArrayList<>()).addAll(all));
  }

  void came(String occasion, LocalDate on) {
    came.add(new Occurrences.Occurrence(occasion, on, "example " + (came.size() + 1)));
  }

  int meetings() {
    return bodies.values().stream().mapToInt(List::size).sum();
  }

  private Proposal proposal(Deed deed, String by, List<Happening> what) {
    When happened = deed.happened().orElse(new At(now));
    Basis basis = deed.happened().isPresent() ? Basis.REPORT : Basis.ACT;
    Actor actor = new Actor(ExamplePeople.person(by), "somebody");
    return new Proposal(what, happened, now, actor, basis, deed.why());
  }

  /** Returns a member of the business unit, who records on behalf of others. */
  String team() {
    return framework.running().stream().findFirst().orElse("nobody");
  }

  /**
   * Returns a person who can act for the owner, falling back to the business unit for external
   * owners.
   */
  String holderOf(Owner owner) {
    Owner.Seats seats = framework.seats(appointments, facts());
    return appointments.all().stream()
        .map(Appointment::person)
        .distinct()
        .filter(person -> owner.isHeldBy(person, today(), seats))
        .findFirst()
        .map(PersonId::value)
        .orElseGet(this::team);
  }

  /** Returns the agency that a person acts for; empty for the partnership's own staff. */
  Optional<String> agencyOf(String person) {
    return appointments.heldBy(ExamplePeople.person(person), today()).stream()
        .map(Appointment::agency)
        .filter(framework.agencies()::containsKey)
        .findFirst();
  }
}
