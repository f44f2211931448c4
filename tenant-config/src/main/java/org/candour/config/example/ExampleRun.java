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
import org.candour.domain.body.Actor;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.people.AppointmentValidationResult;
import org.candour.engine.people.Nomination;
import org.candour.engine.people.VacantAgencyPost;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * The in-memory state of a running example: one case, its bodies' meetings and the current time.
 */
final class ExampleRun {
  private static final Instant FIRST_MORNING = Instant.parse("2026-03-02T09:00:00Z");

  private final Framework framework;
  private final InMemoryJournal journal;
  private final Map<String, String> reviews = new HashMap<>();
  private final Map<String, List<MeetingProgramme.Held>> held = new HashMap<>();
  private final Map<String, List<Occurrences.Time>> fulfilled = new HashMap<>();
  private final List<Occurrences.Occurrence> occurrences = new ArrayList<>();
  private final Set<Appointment> named;
  private Instant now = FIRST_MORNING;

  ExampleRun(Framework framework, WorkingCalendar calendar, Example example) {
    this.framework = inForce(framework, example);
    this.named = new HashSet<>(example.people());
    this.journal =
        new InMemoryJournal(this.framework, calendar, ExamplePeople.of(framework, example));
  }

  private ExampleRun(ExampleRun other) {
    framework = other.framework;
    journal = new InMemoryJournal(other.journal);
    named = new HashSet<>(other.named);
    now = other.now;
    reviews.putAll(other.reviews);
    other.held.forEach((body, all) -> held.put(body, new ArrayList<>(all)));
    other.fulfilled.forEach((duty, all) -> fulfilled.put(duty, new ArrayList<>(all)));
    occurrences.addAll(other.occurrences);
  }

  /** Returns an independent copy, so that another example can branch from this state. */
  ExampleRun copy() {
    return new ExampleRun(this);
  }

  /** Backdates the framework to the example's first day if it takes effect later. */
  private static Framework inForce(Framework framework, Example example) {
    LocalDate first =
        LondonTime.dayOf(
            Stream.concat(example.given().stream(), Stream.of(example.when()))
                .flatMap(action -> action.at().stream())
                .reduce((instant, other) -> instant.isBefore(other) ? instant : other)
                .orElse(FIRST_MORNING));
    return framework.inForceFrom().isAfter(first)
        ? framework.withVersion(framework.version(), first)
        : framework;
  }

  Framework framework() {
    return framework;
  }

  Appointments appointments() {
    return journal.appointments();
  }

  /** Returns the posts that every agency must fill but that are vacant today. */
  List<VacantAgencyPost> vacantPosts() {
    return PeopleEngine.vacantPosts(framework, appointments(), today());
  }

  Instant now() {
    return now;
  }

  LocalDate today() {
    return LondonTime.dayOf(now);
  }

  void closeOffice(Set<LocalDate> days) {
    if (!days.isEmpty()) {
      Map<LocalDate, String> closures = new HashMap<>();
      days.forEach(day -> closures.put(day, "Office closed"));
      WorkingCalendar calendar = calendar();
      journal.setCalendar(calendar.withClosures(calendar.name(), calendar.version() + 1, closures));
    }
  }

  void advanceTo(Optional<Instant> later) {
    later.ifPresent(at -> now = at);
    journal.clearAssessment();
  }

  /** Returns the id of the review of this type, allocating one if needed. */
  String review(String type) {
    return reviews.computeIfAbsent(type, t -> "review-" + (reviews.size() + 1));
  }

  boolean isCaseOpened() {
    return journal.isCaseOpened();
  }

  CaseFile caseFile() {
    return journal.caseFile();
  }

  Assessment status() {
    return journal.assess(now);
  }

  Facts facts() {
    return status().facts();
  }

  ReviewStatus status(String type) {
    return status()
        .review(review(type))
        .orElseThrow(() -> new InvalidExampleException("There is no such review in the case yet."));
  }

  /** Returns the status of a case duty, or of a step in the review of this type. */
  StepStatus step(String type, String step) {
    return status()
        .caseDuties()
        .flatMap(review -> review.step(step))
        .or(() -> status(type).step(step))
        .orElseThrow(() -> new InvalidExampleException("The review has no step “" + step + "”."));
  }

  /** Returns the case as visible to the person. */
  VisibleCase visibleTo(String personName) {
    return AccessEngine.visibleTo(caseFile(), status(), ExamplePeople.person(personName));
  }

  /** Returns whether the person has access to the case. */
  boolean hasAccess(String personName) {
    return AccessEngine.checkAccess(caseFile(), status(), ExamplePeople.person(personName)).open();
  }

  /**
   * Returns who settles a disagreement about a decision: the owner of the current escalation level,
   * or of the first if none has been reached.
   */
  Optional<Owner> resolver(String type, Step step) {
    Optional<EscalationPosition> at =
        status()
            .review(review(type))
            .flatMap(r -> r.step(step.id()))
            .flatMap(StepStatus::escalation);
    Optional<String> pathId =
        step instanceof Step.Decision decision ? decision.escalationPath() : Optional.empty();
    return at.isPresent()
        ? at.flatMap(escalationPosition -> escalationPosition.settles(facts()))
        : pathId
            .map(framework.escalationPaths()::get)
            .flatMap((EscalationPath escalationPath) -> escalationPath.settles(facts()));
  }

  /** Submits events to the engine and appends them to the case journal if they are accepted. */
  Ruling submit(ExampleAction action, String by, List<JournalEvent> events) {
    return journal.submit(proposal(action, by, events));
  }

  /** Submits an event as a report rather than an act, dated now by default. */
  Ruling submitAsReport(ExampleAction action, String by, JournalEvent event) {
    ExampleAction report =
        new ExampleAction(
            action.location(),
            action.at(),
            action.by(),
            action.happened().or(() -> Optional.of(new AtInstant(now))),
            action.why(),
            action.review(),
            action.command());
    return submit(report, by, List.of(event));
  }

  /** Submits events to a body's journal. */
  Ruling submitToBody(String body, ExampleAction action, String by, List<JournalEvent> events) {
    return journal.submit(body, proposal(action, by, events));
  }

  /**
   * Makes an appointment, first vacating the position unless the example itself named its holder.
   */
  AppointmentValidationResult appoint(
      Appointment proposed, Map<String, Value> declared, Optional<String> why) {
    Appointments others =
        new Appointments(
            appointments().all().stream()
                .filter(a -> named.contains(a) || !a.holding().equals(proposed.holding()))
                .toList());
    AppointmentValidationResult result =
        Engine.validateAppointment(
            new Nomination(framework, others, proposed, new Facts(declared), why));
    if (result.isAccepted()) {
      List<Appointment> all = new ArrayList<>(others.all());
      all.add(proposed);
      journal.setAppointments(new Appointments(all));
      named.add(proposed);
    }
    return result;
  }

  BodyFile bodyFile(String body) {
    return journal.bodyFile(body, now);
  }

  /** Returns the history of standing duties, including what the case itself shows. */
  DutyHistory dutyHistory() {
    DutyHistory all = new DutyHistory(held, fulfilled, occurrences, List.of(), Optional.empty());
    return isCaseOpened() ? all.withCases(framework, List.of(status())) : all;
  }

  WorkingCalendar calendar() {
    return journal.calendar();
  }

  void recordMeetings(Map<String, List<MeetingProgramme.Held>> meetings) {
    meetings.forEach((body, all) -> held.computeIfAbsent(body, b -> new ArrayList<>()).addAll(all));
    Map<String, List<MeetingDay>> days = new HashMap<>();
    held.forEach(
        (body, all) ->
            days.put(body, all.stream().map(m -> new MeetingDay(m.day(), Instant.MIN)).toList()));
    journal.setMeetingDays(days);
  }

  void fulfil(Map<String, List<Occurrences.Time>> done) {
    done.forEach(
        (duty, all) -> fulfilled.computeIfAbsent(duty, d -> new ArrayList<>()).addAll(all));
  }

  void came(String occasion, LocalDate on) {
    occurrences.add(
        new Occurrences.Occurrence(occasion, on, "example " + (occurrences.size() + 1)));
  }

  int meetings() {
    return journal.countBodyEntries();
  }

  private Proposal proposal(ExampleAction action, String by, List<JournalEvent> events) {
    EventTime happened = action.happened().orElse(new AtInstant(now));
    EntryBasis basis = action.happened().isPresent() ? EntryBasis.REPORT : EntryBasis.ACT;
    Actor actor = new Actor(ExamplePeople.person(by), "somebody");
    return new Proposal(events, happened, now, actor, basis, action.why());
  }

  /** Records the declarations that members owe before they vote, as the business unit would. */
  void declareFor(ExampleAction action, List<PersonId> members) {
    List<JournalEvent> declarations = new ArrayList<>();
    for (PersonId member : members) {
      if (AccessEngine.mustDeclare(caseFile(), status(), member)) {
        Set<String> owed = new HashSet<>();
        AccessEngine.outstandingDeclarations(caseFile(), status(), member)
            .forEach(declaration -> owed.add(declaration.id()));
        declarations.add(new AccessEvent.DeclarationsMade(member, owed));
      }
    }
    if (!declarations.isEmpty()) {
      submit(action.preparation(), businessUnitMember(), declarations);
    }
  }

  /** Gives a review's role to those who hold its post in the example. */
  void commissionHolders(HoldsReviewRole role) {
    List<Appointment> all = new ArrayList<>(appointments().all());
    appointments()
        .on(today())
        .filter(held -> held.holding().equals(new HoldsPost(role.post())))
        .forEach(
            held ->
                all.add(
                    new Appointment(
                        held.person(),
                        held.agency(),
                        role,
                        ExamplePeople.LONG_AGO,
                        Optional.empty())));
    journal.setAppointments(new Appointments(all));
  }

  /** Returns a member of the business unit, who records on behalf of others. */
  String businessUnitMember() {
    return framework.businessUnitPosts().stream().findFirst().orElse("nobody");
  }

  /**
   * Returns a person who can act for the owner, falling back to the business unit for external
   * owners.
   */
  String holderOf(Owner owner) {
    Owner.ResolutionContext seats = framework.seats(appointments(), facts());
    return appointments().all().stream()
        .map(Appointment::person)
        .distinct()
        .filter(person -> owner.isHeldBy(person, today(), seats))
        .findFirst()
        .map(PersonId::value)
        .orElseGet(this::businessUnitMember);
  }

  /** Returns the agency that a person acts for; empty for the partnership's own staff. */
  Optional<String> agencyOf(String person) {
    return appointments().heldBy(ExamplePeople.person(person), today()).stream()
        .map(Appointment::agency)
        .filter(framework.agencies()::containsKey)
        .findFirst();
  }
}
