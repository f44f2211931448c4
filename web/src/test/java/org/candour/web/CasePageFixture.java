package org.candour.web;

import static org.candour.web.PageEvents.stepDone;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewFixture;
import org.candour.application.meetings.business.BusinessView;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReader;
import org.candour.config.TemplateCatalogue;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.family.Family;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * Test fixture for rendering pages: a fictional case under any framework, with every post and seat
 * filled.
 */
public final class CasePageFixture {
  public static final Instant NOW = Instant.parse("2026-03-16T10:00:00Z");
  private static final Instant THEN = Instant.parse("2026-03-02T09:00:00Z");
  private static final WorkingCalendar CALENDAR = BankHolidays.of("england-and-wales");
  private static final PersonId TEAM = new PersonId("team-member");
  private static final Map<CasePageFixture, CasePageFixture> ADVANCED = new ConcurrentHashMap<>();

  public final Framework framework;
  public final ReviewType type;
  private final List<Appointment> appointments = new ArrayList<>();
  private final List<Framework> laterVersions = new ArrayList<>();
  private final List<JournalEntry> journal = new ArrayList<>();
  private final Map<String, List<JournalEntry>> bodies = new HashMap<>();

  private CasePageFixture(Framework framework, ReviewType type) {
    this.framework = framework;
    this.type = type;
    framework
        .posts()
        .values()
        .forEach(post -> appoint(TEAM, post.agency().orElse("team"), new HoldsPost(post.id())));
    framework.bodies().values().forEach(c -> c.body().seats().forEach(s -> seat(c.body().id(), s)));
  }

  private CasePageFixture(CasePageFixture referred) {
    this.framework = referred.framework;
    this.type = referred.type;
    appointments.addAll(referred.appointments);
    journal.addAll(referred.journal);
  }

  /** Creates the case, or returns empty if no set of facts lets this review type begin. */
  public static Optional<CasePageFixture> of(Framework framework, ReviewType type) {
    for (int option = 0; option < 4; option++) {
      for (boolean yes : new boolean[] {true, false}) {
        CasePageFixture scenes = new CasePageFixture(framework, type);
        if (scenes.refer(option, yes, Map.of())) {
          return Optional.of(scenes);
        }
      }
    }
    return Optional.empty();
  }

  private void appoint(
      PersonId person, String agency, org.candour.domain.body.appointment.Holding holding) {
    appointments.add(
        new Appointment(person, agency, holding, LocalDate.of(2010, 1, 1), Optional.empty()));
  }

  private void seat(String body, Seat seat) {
    String agency = seat.agency().orElse(framework.agencies().keySet().iterator().next());
    appoint(new PersonId("seat-" + seat.id()), agency, new HoldsSeat(body, seat.id()));
    seat.posts().stream()
        .findFirst()
        .ifPresent(post -> appoint(new PersonId("seat-" + seat.id()), agency, new HoldsPost(post)));
  }

  /** Refers the case afresh, with these facts in place of the samples. */
  public CasePageFixture referredWith(Map<String, Value> facts) {
    journal.clear();
    if (!refer(0, true, facts)) {
      throw new IllegalArgumentException(facts.toString());
    }
    return this;
  }

  private boolean refer(int option, boolean yes, Map<String, Value> given) {
    Map<String, Value> facts = new LinkedHashMap<>();
    framework.facts().values().forEach(f -> facts.put(f.id(), sampleValue(f, option, yes)));
    facts.putAll(given);
    String agency = framework.agencies().keySet().iterator().next();
    Map<String, Value> answers = answers(type.referral().questions(), option, yes);
    return tryAppend(
        THEN,
        new ReviewEvent.CaseOpened("T-2026-0001"),
        new ReviewEvent.FactsRecorded(facts),
        new ReviewEvent.ReviewOpened("review-1", type.id(), agency, answers));
  }

  public static Map<String, Value> answers(
      List<PathwayQuestion> questions, int option, boolean yes) {
    Map<String, Value> answers = new LinkedHashMap<>();
    questions.forEach(a -> answers.put(a.field().id(), sampleValue(a.field(), option, yes)));
    return answers;
  }

  /** The questions whose answer is a deadline, in any bundled framework. */
  private static final Set<String> DEADLINES =
      BundledFrameworks.all().values().stream()
          .flatMap(framework -> framework.reviews().values().stream())
          .flatMap(type -> type.steps().stream())
          .flatMap(step -> step.limits().stream())
          .flatMap(limit -> limit.shape().anchors().stream())
          .filter(DeadlineAnchor.AnsweredDate.class::isInstance)
          .map(anchor -> ((DeadlineAnchor.AnsweredDate) anchor).question())
          .collect(Collectors.toSet());

  private static Value sampleValue(Field field, int option, boolean yes) {
    return switch (field.kind()) {
      case YES_NO -> new Value.YesNo(yes);
      case WEB_ADDRESS -> new Value.Text("https://www.example.org/?a=1&b=2");
      case CHOICE ->
          new Value.Choice(field.options().get(Math.min(option, field.options().size() - 1)).id());
      case DAY ->
          new Value.Moment(
              new OnDate(
                  DEADLINES.contains(field.id())
                      ? LocalDate.of(2026, 3, 31)
                      : LocalDate.of(2026, 2, 27)));
      case MOMENT -> new Value.Moment(new AtInstant(Instant.parse("2026-02-27T14:30:00Z")));
      case NUMBER -> new Value.Whole(3);
      case MONEY -> new Value.Money(100);
      case PERSON -> new Value.Text("Invented Person");
      case CASES -> new Value.Text("XX-2026-0001");
      case DOCUMENT -> new Value.NotKnown();
      case TEXT, NARRATIVE -> new Value.Text("Invented <b>words</b> & \"more\"");
      case GROUP, CHRONOLOGY -> new Value.Rows(List.of(entry(field, option, yes)));
    };
  }

  private static Map<String, Value> entry(Field group, int option, boolean yes) {
    Map<String, Value> entry = new LinkedHashMap<>();
    group
        .parts()
        .forEach(
            groupSubfield ->
                entry.put(
                    groupSubfield.field().id(), sampleValue(groupSubfield.field(), option, yes)));
    return entry;
  }

  private boolean tryAppend(Instant at, JournalEvent... events) {
    Ruling ruling = Engine.validate(caseFile(), proposal(at, Arrays.asList(events)));
    if (ruling instanceof Ruling.Admitted admitted) {
      journal.addAll(admitted.entries());
      return true;
    }
    return false;
  }

  /**
   * Returns one fictional case for each review type of each bundled framework that lets one begin.
   */
  public static Stream<CasePageFixture> all() {
    return Referred.ALL.stream().map(CasePageFixture::new);
  }

  /** Refers each case once. Tests get copies, which they may change. */
  private static final class Referred {
    static final List<CasePageFixture> ALL =
        BundledFrameworks.all().values().stream()
            .flatMap(f -> f.caseTypes().stream().flatMap(t -> of(f, t).stream()))
            .toList();
  }

  /** Returns {@link #all} after {@link #advance}. */
  public static Stream<CasePageFixture> allAdvanced() {
    return Referred.ALL.stream()
        .map(referred -> ADVANCED.computeIfAbsent(referred, key -> key.copy().advance()).copy());
  }

  /** Returns the same case without its meetings, for a test to change. */
  public CasePageFixture copy() {
    return new CasePageFixture(this);
  }

  /** Returns a sample of {@link #all}, for a test that holds for every review type. */
  public static Stream<CasePageFixture> sample() {
    return Sample.ends(all());
  }

  /** Returns one case of each bundled framework. */
  public static Stream<CasePageFixture> partnerships() {
    Set<PartnershipId> seen = new HashSet<>();
    return all().filter(fixture -> seen.add(fixture.framework.partnership()));
  }

  /** Returns a sample of {@link #partnerships}, for a test that holds for every framework. */
  public static Stream<CasePageFixture> sampleOfPartnerships() {
    return Sample.ends(partnerships());
  }

  /** Returns a child's rapid review, for a test in which the type of review plays no part. */
  public static CasePageFixture rapidReview() {
    return withStep("kent", "agency-summaries");
  }

  /** Returns a case in which an outside body has substituted its decision for the chair's. */
  public static CasePageFixture overturned() {
    CasePageFixture scenes = withStep("stockport", "chair-decision").advance();
    scenes.decide("panel-decision", "scr-consideration");
    scenes.decide("service-director-recommendation", "scr-required");
    scenes.decide("chair-decision", "no-scr");
    return scenes.reported(
        new DecisionEvent.EndorsementGiven(
            "review-1", "national-panel-scrutiny", "overturned", Map.of()));
  }

  /** Returns a newly opened matter of every type in the bundled frameworks. */
  public static Stream<CasePageFixture> matters() {
    return BundledFrameworks.all().values().stream()
        .flatMap(f -> f.matterTypes().stream().map(t -> of(f, t).orElseThrow()));
  }

  /** Returns one of {@link #matters} for each combination of an audit, a score and columns. */
  public static Stream<CasePageFixture> kindsOfMatter() {
    Set<List<Boolean>> seen = new HashSet<>();
    return BundledFrameworks.all().values().stream()
        .flatMap(
            f ->
                f.matterTypes().stream()
                    .filter(t -> seen.add(kindOfMatter(t)))
                    .map(t -> of(f, t).orElseThrow()));
  }

  private static List<Boolean> kindOfMatter(ReviewType type) {
    var matter = type.matter().orElseThrow();
    return List.of(type.audit().isPresent(), matter.score().isEmpty(), matter.columns().isEmpty());
  }

  @Override
  public String toString() {
    return framework.name() + ", " + type.name();
  }

  /** Completes every step that needs no choice, so that pages show steps in every state. */
  public CasePageFixture advance() {
    tryAppend(
        THEN,
        new AgencyEvent.AgenciesNamed(
            "review-1", Set.copyOf(framework.agencies().keySet().stream().limit(3).toList())));
    for (Step step : type.steps()) {
      if (step instanceof Step.Obligation duty
          && !(step.owner() instanceof Owner.EachInvolvedAgency)) {
        Optional<String> answer = duty.answers().stream().map(o -> o.id()).findFirst();
        Map<String, Value> answers = answers(duty.questions(), 0, true);
        tryAppend(
            THEN.plusSeconds(3600),
            new ProgressEvent.StepDone("review-1", step.id(), Optional.empty(), answer, answers));
      }
    }
    return this;
  }

  /** Also records these events, as the business unit. */
  public CasePageFixture with(JournalEvent... events) {
    return withAt(NOW, events);
  }

  /** Moves the review to a second version of the policy. */
  public CasePageFixture movedTo(Framework next) {
    laterVersions.add(next.withVersion(framework.version() + 1, LondonTime.dayOf(NOW)));
    return with(new CaseMigrationEvent.CaseMigrated(framework.version() + 1, Set.of("review-1")));
  }

  /** Opens a second review in place of the first. */
  public CasePageFixture replacedBy(String next) {
    return reported(
            new ReviewEvent.ReviewOpened(
                "review-2",
                next,
                framework.agencies().keySet().iterator().next(),
                answers(framework.pathway(next).orElseThrow().referral().questions(), 0, true)))
        .with(new ReviewEvent.ReviewEndedEarly("review-1", Optional.of("review-2"), Map.of()));
  }

  /** Ticks a step off without a date, as when a review is added while under way. */
  public CasePageFixture doneOutside(String step) {
    List<EntryFlag> flags =
        Stream.of(EntryFlag.Kind.OUTSIDE, EntryFlag.Kind.UNDATED)
            .map(kind -> new EntryFlag(kind, Optional.empty(), ""))
            .toList();
    journal.replaceAll(
        entry ->
            entry.event() instanceof ReviewEvent.ReviewOpened
                ? RecordCopy.with(
                    entry, "verdict", new Verdict(true, flags.subList(0, 1), Map.of()))
                : entry);
    journal.add(
        new JournalEntry(
            caseFile().subject(),
            journal.size() + 1L,
            journal.get(0).metadata(),
            stepDone("review-1", step),
            new Verdict(true, flags, Map.of())));
    return this;
  }

  /** Records an event now, without the earlier work that its rules require. */
  public CasePageFixture unchecked(JournalEvent event) {
    journal.add(
        new JournalEntry(
            caseFile().subject(),
            journal.size() + 1L,
            RecordCopy.with(
                RecordCopy.with(journal.get(0).metadata(), "recorded", NOW),
                "happened",
                new AtInstant(NOW)),
            event,
            new Verdict(true, List.of(), Map.of())));
    return this;
  }

  /** Records these events as soon as the case is referred. */
  public CasePageFixture onReferral(JournalEvent... events) {
    return withAt(THEN, events);
  }

  private CasePageFixture withAt(Instant time, JournalEvent... events) {
    if (!tryAppend(time, events)) {
      throw new IllegalArgumentException(Arrays.toString(events));
    }
    return this;
  }

  /** Records these events as having happened elsewhere, as the business unit reports them. */
  public CasePageFixture reported(JournalEvent... events) {
    return reportedOn(new AtInstant(NOW), events);
  }

  public CasePageFixture reportedOn(EventTime when, JournalEvent... events) {
    Proposal report =
        new Proposal(
            List.of(events),
            when,
            NOW,
            new Actor(TEAM, "Business unit"),
            EntryBasis.REPORT,
            Optional.of("Agreed by email."));
    Ruling ruling = Engine.validate(caseFile(), report);
    if (!(ruling instanceof Ruling.Admitted admitted)
        || !admitted.entries().stream().allMatch(JournalEntry::effective)) {
      throw new IllegalArgumentException(ruling.toString());
    }
    journal.addAll(admitted.entries());
    return this;
  }

  /** Creates a case of a bundled partnership's first review type that has this step. */
  public static CasePageFixture withStep(String partnership, String step) {
    return all()
        .filter(scenes -> scenes.framework.partnership().value().equals(partnership))
        .filter(scenes -> scenes.type.step(step).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /** Checks whether any step could be done without a choice or a meeting. */
  public boolean anyDone() {
    return view().assessment().reviews().get(0).steps().stream()
        .anyMatch(s -> s.state() == org.candour.engine.assessment.StepStatus.State.MET);
  }

  private static Proposal proposal(Instant at, List<JournalEvent> events) {
    return new Proposal(
        events,
        new AtInstant(at),
        at,
        new Actor(TEAM, "Business unit"),
        EntryBasis.ACT,
        Optional.empty());
  }

  public CaseFile caseFile() {
    return new CaseFile(
        JournalSubject.ofCase("case"),
        journal,
        new FrameworkHistory(Stream.concat(Stream.of(framework), laterVersions.stream()).toList()),
        CALENDAR,
        new Appointments(appointments));
  }

  /**
   * Returns the case as the holder of this seat sees it, or as an outsider does if the seat is
   * vacant.
   */
  public CaseView seenFrom(String seat) {
    VisibleCase visible =
        AccessEngine.visibleTo(
            caseFile(), Engine.assess(caseFile(), NOW, NOW), new PersonId("seat-" + seat));
    return view(visible.journal(), visible.papers());
  }

  /** Appoints a person who holds only this post. */
  public PersonId holderOf(String post, String agency) {
    PersonId person = new PersonId("holder-" + post);
    appoint(person, agency, new HoldsPost(post));
    return person;
  }

  /** Appoints a person who only answers for an agency. */
  public PersonId contactFor(String agency) {
    PersonId person = new PersonId("contact-" + agency);
    appoint(person, agency, new WorksFor(agency));
    return person;
  }

  /** Makes the declarations that a person must make before seeing the case. */
  public void declare(PersonId person) {
    Proposal declared =
        new Proposal(
            List.of(
                new AccessEvent.DeclarationsMade(
                    person, framework.access().declarations().keySet())),
            new AtInstant(NOW),
            NOW,
            new Actor(person, "Contact"),
            EntryBasis.ACT,
            Optional.empty());
    journal.addAll(((Ruling.Admitted) Engine.validate(caseFile(), declared)).entries());
  }

  /** Returns the case as a person outside the business unit sees it. */
  public CaseView seenBy(PersonId person) {
    VisibleCase visible =
        AccessEngine.visibleTo(caseFile(), Engine.assess(caseFile(), NOW, NOW), person);
    Caller caller =
        new Caller(
            new TenantUser(framework.partnership(), person),
            "B. Reeve",
            List.of(),
            Set.of(),
            false,
            false,
            framework);
    return withTasksOf(
        person,
        List.copyOf(PeopleEngine.assignedTasks(caseFile(), visible.assessment(), person)),
        view(caller, visible.journal(), visible.papers(), visible.assessment(), visible.family()));
  }

  /** Returns the whole case, as the business unit sees it. */
  public CaseView view() {
    return view(
        journal,
        AccessEngine.visibleTo(caseFile(), Engine.assess(caseFile(), NOW, NOW), TEAM).papers());
  }

  private CaseView view(List<JournalEntry> history, List<PaperStatus> papers) {
    return view(caller(), history, papers);
  }

  /** Returns the whole case, as shown on a page for this caller. */
  public CaseView view(Caller caller) {
    return view(caller, journal, List.of());
  }

  private CaseView view(Caller caller, List<JournalEntry> history, List<PaperStatus> papers) {
    return view(caller, history, papers, Engine.assess(caseFile(), NOW, NOW));
  }

  /**
   * Returns the whole case for a member of the business unit who holds no seat and no other post.
   */
  public CaseView viewAsClerk() {
    PersonId clerk = new PersonId("clerk");
    for (Post post : framework.posts().values()) {
      appoint(clerk, post.agency().orElse("team"), new HoldsPost(post.id()));
      if (Authority.at(NOW, caseFile().frameworks(), caseFile().appointments())
          .isBusinessUnit(clerk)) {
        break;
      }
      appointments.remove(appointments.size() - 1);
    }
    CaseView all = view();
    return withTasksOf(clerk, all.assignedTasks(), all);
  }

  private CaseView withTasksOf(PersonId person, List<AssignedTask> theirs, CaseView all) {
    return RecordCopy.with(
        all,
        "permissions",
        new CaseView.Permissions(
            theirs,
            List.copyOf(PeopleEngine.reportOnlyTasks(caseFile(), all.assessment(), person)),
            all.permissions().authorOnly(),
            all.accessManagement(),
            tasksOf(person),
            all.challenges()));
  }

  /** Returns the whole case with another assessment. */
  public CaseView view(Assessment assessment) {
    return view(caller(), journal, List.of(), assessment);
  }

  private CaseView view(
      Caller caller, List<JournalEntry> history, List<PaperStatus> papers, Assessment assessment) {
    return view(caller, history, papers, assessment, Family.of(history, assessment.knownAt()));
  }

  private CaseView view(
      Caller caller,
      List<JournalEntry> history,
      List<PaperStatus> papers,
      Assessment assessment,
      Family family) {
    return new CaseView(
        caller,
        "case",
        "T-2026-0001",
        "Child <F>",
        framework,
        new FrameworkHistory(Stream.concat(Stream.of(framework), laterVersions.stream()).toList()),
        assessment,
        history,
        List.of(),
        Map.of("team-member", "A. O'Neill"),
        papers,
        family.withFacts(assessment.facts(), framework),
        new CaseView.Restrictions(
            List.of(), List.of(), Set.of(), List.of(), Set.of(), PlanProposals.UsedNumbers.NONE),
        new CaseView.Permissions(
            List.copyOf(AssignedTask.all(assessment)),
            List.of(),
            Set.of(),
            new CaseView.AccessManagement(false, 0),
            new LazyList<>(() -> tasksOf(TEAM)),
            new LazyList<>(
                () -> VisibleChallenge.in(caseFile(), assessment, caseFile().journal(), TEAM))),
        "tag");
  }

  /** Returns a caller with this role and no other. */
  public Caller caller(PrimaryRole role) {
    return new Caller(
        new TenantUser(framework.partnership(), TEAM),
        "A. O'Neill",
        List.of(),
        Set.of(),
        role == PrimaryRole.BUSINESS_UNIT,
        role == PrimaryRole.SCRUTINEER,
        framework,
        false,
        role,
        role == PrimaryRole.SCRUTINEER,
        Map.of());
  }

  private List<VisibleTask> tasksOf(PersonId person) {
    Assessment whole = Engine.assess(caseFile(), NOW, NOW);
    return VisibleTask.in(
        caseFile(), whole, AccessEngine.visibleTo(caseFile(), whole, person), person);
  }

  /** Makes the case one whose referral left out a fact. */
  public CasePageFixture notKnowing(String fact) {
    journal.replaceAll(
        entry -> {
          if (!(entry.event() instanceof ReviewEvent.FactsRecorded recorded)) {
            return entry;
          }
          Map<String, Value> facts = new HashMap<>(recorded.answers());
          facts.remove(fact);
          return entry.withEvent(new ReviewEvent.FactsRecorded(facts));
        });
    return this;
  }

  public Caller caller() {
    return new Caller(
        new TenantUser(framework.partnership(), TEAM),
        "A. O'Neill",
        List.of("Business unit"),
        Set.of(framework.agencies().keySet().iterator().next()),
        true,
        false,
        framework);
  }

  /** The steps that a body decides. */
  public List<Step.Decision> decidedByBodies() {
    return type.steps().stream()
        .filter(s -> s instanceof Step.Decision && s.owner() instanceof Owner.OfBody)
        .map(Step.Decision.class::cast)
        .toList();
  }

  /** Creates a meeting with this decision on its agenda and every second seat filled. */
  public MeetingView meeting(Step.Decision step) {
    String body = ((Owner.OfBody) step.owner()).body();
    List<JournalEvent> events = new ArrayList<>();
    events.add(new MeetingEvent.MeetingCalled("m1", new AtInstant(NOW), MeetingMode.IN_ROOM));
    events.add(new AgendaEvent.ItemListed("m1", "i1", "case", "review-1", step.id()));
    List<Seat> seats = framework.body(body).orElseThrow().seats();
    bodies.remove(body);
    Ruling ruling = Engine.validate(bodyFile(body), proposal(NOW, events));
    if (ruling instanceof Ruling.Refused refused) {
      throw new AssertionError(this + ": " + refused.reasons());
    }
    bodies.put(body, new ArrayList<>(((Ruling.Admitted) ruling).entries()));
    for (int i = 0; i < seats.size(); i += 2) {
      arrive(body, seats.get(i));
    }
    MeetingStatus status = Engine.assess(bodyFile(body), "m1", NOW).orElseThrow();
    List<MeetingView.Candidate> candidates =
        seats.stream()
            .map(
                s ->
                    new MeetingView.Candidate(
                        "seat-" + s.id(),
                        "Person of " + s.name(),
                        "Agency",
                        List.of(s.name()),
                        "Post"))
            .toList();
    return MeetingViewFixture.about(
        MeetingViewFixture.of(
            caller(),
            status,
            seats,
            candidates,
            bodies.get(body),
            ScheduleEngine.agenda(framework, body, status.startsAt().day())),
        new MeetingView.CaseLabel(
            "T-2026-0001", "Child <F>", step.options(), step.name(), true, List.of(), List.of()));
  }

  private void arrive(String body, Seat seat) {
    PersonId person = new PersonId("seat-" + seat.id());
    JournalEvent arrived =
        new AttendanceEvent.Arrived(
            "m1",
            person,
            seat.agency(),
            Optional.empty(),
            AttendanceClass.MEMBER,
            MeetingMode.REMOTE);
    if (Engine.validate(bodyFile(body), proposal(NOW, List.of(arrived)))
        instanceof Ruling.Admitted admitted) {
      bodies.computeIfAbsent(body, b -> new ArrayList<>()).addAll(admitted.entries());
    }
  }

  private BodyFile bodyFile(String body) {
    Assessment assessment = Engine.assess(caseFile(), NOW, NOW);
    return new BodyFile(
        body,
        bodies.getOrDefault(body, List.of()),
        new FrameworkHistory(Stream.concat(Stream.of(framework), laterVersions.stream()).toList()),
        CALENDAR,
        new Appointments(appointments),
        Map.of(
            "case",
            new BodyFile.CaseSummary(assessment.facts(), Map.of("review-1", framework.version()))));
  }

  /** Returns a meeting of the body that has begun, with every member present and one added item. */
  public BusinessView business(String body) {
    bodies.remove(body);
    List<JournalEvent> events =
        List.of(
            new MeetingEvent.MeetingCalled("m1", new AtInstant(NOW), MeetingMode.IN_ROOM),
            new ItemRaised(
                Optional.of("m1"),
                "i1",
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(
                    "title",
                    new Value.Text("Budget <2027>"),
                    "exemption",
                    new Value.Text("Tenders."))));
    bodies.put(
        body,
        new ArrayList<>(
            ((Ruling.Admitted) Engine.validate(bodyFile(body), proposal(NOW, events))).entries()));
    framework.body(body).orElseThrow().seats().forEach(seat -> arrive(body, seat));
    BodyFile bodyFile = bodyFile(body);
    MeetingStatus status = Engine.assess(bodyFile, "m1", NOW).orElseThrow();
    List<BusinessView.Item> items =
        BusinessAgenda.of(bodyFile).at("m1").stream()
            .map(
                item ->
                    new BusinessView.Item(
                        item,
                        Optional.empty(),
                        "",
                        "",
                        BusinessSitting.of(bodyFile, status, item, NOW),
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of()))
            .toList();
    return new BusinessView(
        caller(),
        status,
        BusinessSitting.rules(bodyFile, status),
        items,
        AgendaOrder.of(BusinessAgenda.of(bodyFile), status),
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        true,
        true,
        Map.of(),
        NOW,
        "tag");
  }

  /** Returns a referred case, for a test to which any will do. */
  public static CasePageFixture any() {
    return Referred.ALL.get(0).copy();
  }

  /** Returns the first referred case that has what a test needs. */
  public static CasePageFixture first(Predicate<CasePageFixture> suitable) {
    return all().filter(suitable).findFirst().orElseThrow();
  }

  /** Returns the first view of an advanced case that has what a test needs. */
  public static CaseView advancedView(Predicate<CaseView> suitable) {
    return allAdvanced().map(CasePageFixture::view).filter(suitable).findFirst().orElseThrow();
  }

  /** Returns the text of a new partnership's first policy. */
  public static String templateText(String template) {
    TemplateParameters north =
        new TemplateParameters(
            new PartnershipId("north"), "North", "england-and-wales", LocalDate.of(2026, 1, 1));
    return TemplateCatalogue.firstVersionText(template, north);
  }

  public static Framework policy(String text) {
    return new FrameworkReader()
        .read(text.getBytes(StandardCharsets.UTF_8))
        .framework()
        .orElseThrow();
  }

  /** Reports a decision with every answer that it needs. A body takes it at a chaired meeting. */
  public void decide(String id, String option) {
    Step.Decision step = (Step.Decision) type.step(id).orElseThrow();
    Facts facts = view().assessment().facts();
    List<PathwayQuestion> questions =
        step.questions().stream().filter(question -> question.applies(option, facts)).toList();
    Optional<Sitting> sitting =
        Optional.of(step).filter(decidedByBodies()::contains).map(this::chairedSitting);
    reported(
        new DecisionEvent.DecisionMade(
            "review-1", id, option, answers(questions, 0, true), sitting, Optional.empty()));
  }

  private Sitting chairedSitting(Step.Decision step) {
    Sitting met = meeting(step).status().items().get(0).sitting();
    return RecordCopy.with(met, "chair", Optional.of(met.present().get(0).person()));
  }
}
