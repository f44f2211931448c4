package org.candour.application.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.body.Actor;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.SeatingResult;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.access.BodyVisibility;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.ConflictOutlook;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MeetingChairs;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/** Builds the {@link MeetingView} for a user. */
record MeetingViewBuilder(RequestContext request) {

  private PartnershipId partnership() {
    return request.partnership();
  }

  /** Returns the meeting with only the items visible to the caller. */
  Optional<MeetingView> of(String body, String meeting, PartnershipData.StoredJournal journal) {
    return of(body, meeting, journal, Instant.MAX, request.data().history());
  }

  /**
   * The same, with every item that was on the agenda at an instant, under the policy of that time.
   */
  Optional<MeetingView> of(
      String body,
      String meeting,
      PartnershipData.StoredJournal journal,
      Instant agendasAsAt,
      FrameworkHistory agendaPolicy) {
    BodyFile bodyFile =
        request
            .data()
            .bodyFile(body, journal, Optional.of(meeting), request.now())
            .withAgendasAsAt(agendasAsAt);
    return Engine.assess(bodyFile, meeting, request.now())
        .flatMap(
            whole ->
                request
                    .data()
                    .history()
                    .on(whole.startsAt().day())
                    .map(framework -> of(framework, whole, bodyFile, journal, agendaPolicy)));
  }

  /**
   * Returns all invitees to those who administer the meetings. Other users see only their own
   * response.
   */
  private List<Invitee> expected(MeetingStatus whole, BodyFile bodyFile) {
    return new Invitees(bodyFile, whole)
        .all().stream()
            .filter(invitee -> administers(whole) || invitee.person().equals(request.person()))
            .toList();
  }

  private boolean seesDetails(MeetingStatus whole, BodyFile bodyFile, List<Invitee> expected) {
    return administers(whole)
        || (!expected.isEmpty()
            && !new Invitees(bodyFile, whole).isFormerGuest(request.person(), request.now()));
  }

  private boolean administers(MeetingStatus meeting) {
    Authority authority = request.authority();
    return request.caller().scrutineer()
        || MeetingRecorders.includes(request.person(), meeting.body(), authority);
  }

  /**
   * Returns whether the caller may see the meeting's files. They may mention any case on the
   * agenda, so the caller must administer or scrutinise the body's meetings and be able to see
   * every item.
   */
  private boolean seesFiles(MeetingStatus whole, BodyFile bodyFile) {
    return administers(whole)
        && whole.items().stream().allMatch(request::considers)
        && unseen(whole, bodyFile).isEmpty();
  }

  /** A meeting's files may still mention a case that has left its agenda or been taken off it. */
  private MeetingStatus withFormerCases(MeetingStatus whole, BodyFile bodyFile) {
    return bodyFile
            .journal()
            .active(AgendaEvent.ItemListed.class)
            .anyMatch(
                listed ->
                    listed.meeting().equals(whole.meeting()) && whole.item(listed.item()).isEmpty())
        ? Engine.assess(bodyFile.withAgendasAsAt(Instant.MIN), whole.meeting(), request.now())
            .orElse(whole)
        : whole;
  }

  /**
   * Returns the items whose step the caller may not see yet, or whose case requires a declaration
   * from them first.
   */
  private Set<String> unseen(MeetingStatus status, BodyFile bodyFile) {
    boolean declaring =
        request
            .data()
            .history()
            .on(request.today())
            .map(f -> !f.access().declarations().isEmpty())
            .orElse(false);
    return status.items().stream()
        .filter(item -> (declaring || hides(item, bodyFile)) && unseen(item))
        .map(ItemStanding::item)
        .collect(Collectors.toSet());
  }

  private boolean hides(ItemStanding item, BodyFile bodyFile) {
    return Optional.ofNullable(bodyFile.cases().get(item.caseId()))
        .flatMap(summary -> type(summary, item.review()))
        .map(type -> !type.blind().isEmpty())
        .orElse(false);
  }

  private Optional<ReviewType> type(BodyFile.CaseSummary summary, String review) {
    return request
        .data()
        .history()
        .version(summary.versions().getOrDefault(review, 0))
        .map(f -> f.reviews().get(summary.types().getOrDefault(review, "")));
  }

  private boolean unseen(ItemStanding item) {
    LoadedCase file = request.load(item.caseId());
    PersonId person = request.person();
    return !AccessEngine.outstandingDeclarations(file.caseFile(), file.assessment(), person)
            .isEmpty()
        || AccessEngine.visibleTo(file.caseFile(), file.assessment(), person).hiddenSteps().stream()
            .anyMatch(u -> u.review().equals(item.review()) && u.step().id().equals(item.step()));
  }

  private MeetingView of(
      Framework framework,
      MeetingStatus whole,
      BodyFile bodyFile,
      PartnershipData.StoredJournal journal,
      FrameworkHistory agendaPolicy) {
    boolean files = seesFiles(withFormerCases(whole, bodyFile), bodyFile);
    List<Invitee> expected = expected(whole, bodyFile);
    AgendaOrder order =
        AgendaOrder.of(BusinessAgenda.of(bodyFile.withFrameworks(agendaPolicy)), whole);
    MeetingStatus visible = whole.only(new AgendaItemVisibility(request).items(whole));
    MeetingStatus status = visible.withholding(unseen(visible, bodyFile)).inOrder(order);
    Body body = framework.body(status.body()).orElseThrow();
    Map<String, String> names = request.data().names();
    Map<String, MeetingView.CaseLabel> labels = labels(status, bodyFile, expected);
    Map<String, MeetingView.CaseLabel> byCase = new LinkedHashMap<>();
    status
        .items()
        .forEach(
            item -> byCase.put(item.caseId(), Objects.requireNonNull(labels.get(item.item()))));
    return new MeetingView(
        request.caller(),
        framework,
        status,
        order,
        body.seats(),
        candidates(framework, body, status, bodyFile, names),
        new MeetingView.CaseItems(
            byCase,
            labels,
            subjects(status, bodyFile),
            new ItemOutcomeWarnings(request, status).all(),
            conflicts(status, bodyFile)),
        names,
        new BodyVisibility(request.person(), administers(status))
            .history(journal.entries(), entry -> isVisible(entry, status)),
        JournalWriter.tag(journal.head()).hex(),
        ScheduleEngine.agenda(framework, status.body(), status.startsAt().day()),
        request.data().calendar().closed(status.startsAt().day()),
        expected,
        seesDetails(whole, bodyFile, expected)
            ? MeetingDetails.of(status.meeting(), journal.entries())
            : MeetingDetails.NONE,
        general(status, bodyFile),
        new MeetingView.Permissions(
            administers(status), canChange(status, bodyFile), files, leads(whole, bodyFile)));
  }

  private MeetingView.GeneralRules general(MeetingStatus status, BodyFile bodyFile) {
    BusinessSitting general = BusinessSitting.general(bodyFile, status, request.now());
    return new MeetingView.GeneralRules(
        general.quorum().verdict(),
        general.chair().designated(bodyFile.appointments(), status.startsAt().day()),
        general.chair().eligibleChairs(general.sitting()));
  }

  private Map<String, String> subjects(MeetingStatus status, BodyFile bodyFile) {
    Map<String, String> subjects = new LinkedHashMap<>();
    for (ItemStanding item : status.items()) {
      BodyFile.CaseSummary summary = bodyFile.cases().get(item.caseId());
      if (summary != null && request.reads(item.caseId(), item.review()) && declared(item)) {
        Optional.of(CaseSubject.of(summary.facts()).label())
            .filter(name -> !name.isEmpty())
            .ifPresent(name -> subjects.put(item.item(), name));
      }
    }
    return subjects;
  }

  private boolean leads(MeetingStatus whole, BodyFile bodyFile) {
    return request.caller().inBusinessUnit()
        || new MeetingChairs(bodyFile, whole).includes(request.person(), request.now());
  }

  /** Only the business unit is told who has a conflict, until attendance shows the real quorum. */
  private Map<String, ConflictOutlook> conflicts(MeetingStatus status, BodyFile bodyFile) {
    Map<String, ConflictOutlook> byItem = new HashMap<>();
    if (request.caller().inBusinessUnit() && !status.attended() && !status.cancelled()) {
      for (ItemStanding item : status.items()) {
        if (item.concluded().isEmpty() && request.reads(item.caseId(), item.review())) {
          ConflictOutlook.of(bodyFile, status, item)
              .ifPresent(outlook -> byItem.put(item.item(), outlook));
        }
      }
    }
    return byItem;
  }

  /** Returns whether the engine would accept a cancellation from the caller now. */
  private boolean canChange(MeetingStatus status, BodyFile bodyFile) {
    JournalEvent off =
        new MeetingEvent.MeetingCancelled(
            status.meeting(), Map.of("reason", new Value.Text("It is asked about.")));
    Proposal asked =
        new Proposal(
            List.of(off),
            new AtInstant(request.now()),
            request.now(),
            new Actor(request.person(), ""),
            EntryBasis.ACT,
            Optional.empty());
    return Engine.validate(bodyFile, asked.notBefore(bodyFile.journal()))
        instanceof Ruling.Admitted;
  }

  /** Selects this meeting's entries, except those about hidden items. */
  private static boolean isVisible(JournalEntry entry, MeetingStatus status) {
    if (!AgendaItemVisibility.meeting(entry.event()).equals(Optional.of(status.meeting()))) {
      return false;
    }
    return AgendaItemVisibility.item(entry.event())
        .map(
            item ->
                status.item(item).isPresent()
                    && (!(entry.event() instanceof AgendaEvent.ItemConcluded
                            || entry.event() instanceof AgendaEvent.ItemDeferred)
                        || status
                            .item(item)
                            .flatMap(ItemStanding::concluded)
                            .filter(MeetingStatus.NOT_SHOWN::equals)
                            .isEmpty()))
        .orElse(true);
  }

  private Map<String, MeetingView.CaseLabel> labels(
      MeetingStatus status, BodyFile bodyFile, List<Invitee> expected) {
    List<PersonId> attendees =
        Stream.of(
                Stream.of(request.person()),
                expected.stream().map(Invitee::person),
                status.present().stream()
                    .map(Attendee::person)
                    .filter(person -> administers(status)))
            .flatMap(people -> people)
            .distinct()
            .toList();
    Map<String, MeetingView.CaseLabel> labels = new LinkedHashMap<>();
    Map<String, String> references =
        request.tx().cases().atMeeting(partnership(), status.body(), status.meeting()).stream()
            .collect(Collectors.toMap(CaseRow::id, CaseRow::reference));
    for (ItemStanding item : status.items()) {
      String reference = references.getOrDefault(item.caseId(), "");
      BodyFile.CaseSummary summary =
          bodyFile
              .cases()
              .getOrDefault(item.caseId(), new BodyFile.CaseSummary(Facts.none(), Map.of()));
      labels.put(
          item.item(),
          label(
              reference,
              type(summary, item.review())
                  .filter(ReviewType::isMatter)
                  .map(type -> matterTitle(type, reference, item))
                  .orElseGet(() -> CaseViewBuilder.title(summary.facts(), reference)),
              item,
              status.items().stream().anyMatch(item::isJointWith),
              summary,
              attendees));
    }
    return labels;
  }

  private String matterTitle(ReviewType type, String reference, ItemStanding item) {
    List<JournalEntry> journal = request.load(item.caseId()).journal().entries();
    return new MatterAnswers(journal, Instant.MAX)
            .title()
            .filter(title -> request.reads(item.caseId(), item.review()))
            .orElse(type.name())
        + " ("
        + reference
        + ")";
  }

  private MeetingView.CaseLabel label(
      String reference,
      String title,
      ItemStanding item,
      boolean joint,
      BodyFile.CaseSummary summary,
      List<PersonId> attendees) {
    Optional<Step> step = type(summary, item.review()).flatMap(type -> type.step(item.step()));
    boolean opens = request.considers(item);
    String initials =
        request.reads(item.caseId(), item.review()) && declared(item)
            ? CaseSubject.of(summary.facts()).initials()
            : "";
    return new MeetingView.CaseLabel(
        reference,
        initials.isEmpty() ? title : title + " (" + initials + ")",
        step.map(MeetingViewBuilder::options).orElse(List.of()),
        step.map(Step::name).orElse(item.step())
            + type(summary, item.review())
                .filter(type -> joint && opens)
                .map(type -> ": " + reviewName(item).orElse(type.name()))
                .orElse(""),
        opens,
        opens ? challenges(item) : List.of(),
        opens ? undeclared(item, attendees) : List.of());
  }

  private Optional<String> reviewName(ItemStanding item) {
    LoadedCase file = request.load(item.caseId());
    return AccessEngine.visibleTo(file.caseFile(), file.assessment(), request.person())
        .assessment()
        .review(item.review())
        .map(ReviewName::of);
  }

  private List<PersonId> undeclared(ItemStanding item, List<PersonId> attendees) {
    LoadedCase file = request.load(item.caseId());
    return attendees.stream()
        .filter(person -> AccessEngine.mustDeclare(file.caseFile(), file.assessment(), person))
        .toList();
  }

  /** Returns no challenges until the caller has made the required declarations. */
  private List<VisibleChallenge> challenges(ItemStanding item) {
    LoadedCase file = request.load(item.caseId());
    return VisibleChallenge.in(
        file.caseFile(),
        file.assessment(),
        AccessEngine.visibleTo(file.caseFile(), file.assessment(), request.person()).journal(),
        request.person());
  }

  private boolean declared(ItemStanding item) {
    LoadedCase file = request.load(item.caseId());
    return AccessEngine.outstandingDeclarations(
            file.caseFile(), file.assessment(), request.person())
        .isEmpty();
  }

  /** Returns the options of a decision or endorsement step. */
  private static List<DecisionOption> options(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      return endorsement.options();
    }
    return step instanceof Step.Decision decision ? decision.options() : List.of();
  }

  private List<MeetingView.Candidate> candidates(
      Framework framework,
      Body body,
      MeetingStatus status,
      BodyFile bodyFile,
      Map<String, String> names) {
    List<MeetingView.Candidate> candidates = new ArrayList<>();
    SeatResolver seating =
        new SeatResolver(framework.register(), body, request.data().appointments());
    Set<PersonId> people = new LinkedHashSet<>();
    request.data().appointments().all().stream()
        .filter(a -> a.isActiveOn(status.startsAt().day()) || a.isActiveOn(request.today()))
        .map(Appointment::person)
        .forEach(people::add);
    status.present().stream().map(a -> a.person()).forEach(people::add);
    for (PersonId person : people) {
      List<String> seats = seats(seating, person, status, bodyFile);
      String name = request.caller().label(person, PersonNames.nameOf(names, person));
      candidates.add(
          new MeetingView.Candidate(
              person.value(),
              name,
              agency(person, framework),
              seats,
              CapacityFormatter.of(person, request.data(), framework, request.today())));
    }
    candidates.sort(Comparator.comparing(MeetingView.Candidate::name, NameComparator.UK));
    return candidates;
  }

  private String agency(PersonId person, Framework framework) {
    return request.data().appointments().agenciesOf(person, request.today()).stream()
        .sorted()
        .map(framework.register()::agencyName)
        .findFirst()
        .orElse("");
  }

  private static List<String> seats(
      SeatResolver seating, PersonId person, MeetingStatus status, BodyFile bodyFile) {
    Stream<Facts> cases =
        status.items().stream()
            .flatMap(i -> Stream.ofNullable(bodyFile.cases().get(i.caseId())))
            .map(BodyFile.CaseSummary::facts);
    return Stream.concat(Stream.of(Facts.none()), cases)
        .map(facts -> seating.of(person, "", status.startsAt().day(), facts))
        .map(SeatingResult::offers)
        .flatMap(List::stream)
        .map(o -> o.seat().name() + (o.as() == AttendanceClass.DEPUTY ? " (deputy)" : ""))
        .distinct()
        .toList();
  }
}
