package org.candour.application.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.access.AccessRules;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.family.Family;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/** Builds the {@link CaseView} for a user. */
public record CaseViewBuilder(RequestContext request) {
  /** The id of the fact that holds the case's pseudonym. */
  static final String KNOWN_AS = "known-as";

  private PartnershipId partnership() {
    return request.partnership();
  }

  /**
   * Returns the case filtered to what the caller may see.
   *
   * @param whole the unfiltered assessment at the time being viewed
   * @param current the current assessment
   */
  public CaseView ofCase(
      String id, PartnershipData.StoredJournal journal, Assessment whole, Assessment current) {
    CaseFile caseFile = request.data().asCaseFile(id, journal);
    PersonId person = request.person();
    VisibleCase visible = AccessEngine.visibleTo(caseFile, whole, current, person);
    Assessment assessment = visible.assessment();
    List<Task> tasks =
        request
            .data()
            .cases()
            .alreadyDerived(id, journal)
            .filter(derived -> derived.assessment().times().equals(whole.times()))
            .orElseGet(() -> new DerivedCase(caseFile, whole))
            .tasks();
    CaseView.Restrictions restrictions =
        new CaseView.Restrictions(
            visible.hiddenSteps(),
            visible.withheld(),
            visible.redactedSequences(),
            visible.toDeclare(),
            visible.limited(),
            PlanProposals.UsedNumbers.in(caseFile.journal()));
    CaseView.Permissions permissions =
        new CaseView.Permissions(
            new LazyList<>(
                () -> List.copyOf(PeopleEngine.assignedTasks(caseFile, assessment, person))),
            new LazyList<>(
                () -> List.copyOf(PeopleEngine.reportOnlyTasks(caseFile, assessment, person))),
            personalStatements(visible.journal()),
            accessManagement(caseFile, current),
            new LazyList<>(() -> VisibleTask.among(tasks, caseFile, whole, visible, person)),
            new LazyList<>(() -> VisibleChallenge.in(caseFile, whole, visible.journal(), person)),
            new LazyList<>(() -> reviewsLedBy(person, caseFile, current)),
            new LazyList<>(
                () ->
                    visible.toDeclare().isEmpty()
                        ? UnheldCaseWork.of(request, caseFile, whole, tasks)
                        : List.of()),
            visible.toDeclare().isEmpty()
                ? new Officers(request).leadOf(caseFile)
                : Optional.empty());

    return new CaseView(
        request.caller(),
        id,
        assessment.reference().orElse(""),
        title(visible.toDeclare().isEmpty() ? assessment : whole),
        framework(assessment),
        request.data().history(),
        assessment,
        withVisibleLinks(visible, caseFile.journal()),
        visible.toDeclare().isEmpty()
            ? links(id, caseFile.journal(), whole).filter(link -> isSeen(link, visible)).toList()
            : List.of(),
        request.data().names(),
        visible.papers(),
        visible.family().withFacts(assessment.facts(), framework(assessment)),
        restrictions,
        permissions,
        JournalWriter.tag(journal.head()).hex());
  }

  private Set<Long> personalStatements(List<JournalEntry> journal) {
    return journal.stream()
        .filter(
            entry ->
                Authority.isPersonalStatement(
                    entry, request.data().history(), request.data().appointments()))
        .map(JournalEntry::sequence)
        .collect(Collectors.toSet());
  }

  private CaseView.AccessManagement accessManagement(CaseFile caseFile, Assessment current) {
    PersonId by = request.person();
    boolean decidesRequests = AccessEngine.decidesAccessRequests(caseFile, current, by);
    return new CaseView.AccessManagement(
        decidesRequests
            || (AccessEngine.canDeclareConflicts(caseFile, current, by)
                && AccessEngine.visibility(caseFile, current, by).reads(ReviewType.OF_CASE))
            || namesRepresentatives(caseFile, current),
        decidesRequests ? AccessEngine.access(caseFile).waiting().size() : 0);
  }

  /** Returns whether the caller may name representatives for any agency in the case. */
  private boolean namesRepresentatives(CaseFile caseFile, Assessment current) {
    Authority today = request.authority();
    Framework framework = request.framework();
    return !new AccessManagementRights(framework, today, current, request.person())
            .managedAgencies(caseFile)
            .isEmpty()
        && !new AccessRules(caseFile, current).onlyLeadsContact(request.person());
  }

  private static boolean isSeen(CaseView.MeetingLink link, VisibleCase visible) {
    return !visible.limited().contains(link.review())
        && (link.concluded()
            || visible
                .assessment()
                .review(link.review())
                .filter(ReviewStatus::isSetAside)
                .isEmpty())
        && visible.hiddenSteps().stream()
            .noneMatch(u -> u.review().equals(link.review()) && u.step().id().equals(link.step()));
  }

  /** Returns a title that is safe for a page title: a matter goes by its type and reference. */
  public static String title(Assessment assessment) {
    String reference = assessment.reference().orElse("");
    return assessment
        .matter()
        .map(matter -> matter.type().name() + " " + reference)
        .orElseGet(() -> title(assessment.facts(), reference));
  }

  public static String title(Facts facts, String reference) {
    return facts.of(KNOWN_AS) instanceof Value.Text text ? text.text() : "Case " + reference;
  }

  /**
   * Returns the framework of the caller's view. The case is filtered only if that could change the
   * result: the version of a hidden review would reveal that it exists.
   */
  Framework frameworkOf(RequestContext.OpenedCase opened) {
    Assessment whole = opened.assessment();
    boolean oneVersion =
        whole.reviews().stream().map(ReviewStatus::version).distinct().count() <= 1;
    return framework(
        oneVersion && opened.undeclared().isEmpty()
            ? whole
            : AccessEngine.visibleTo(opened.caseFile(), whole, whole, request.person())
                .assessment());
  }

  private Framework framework(Assessment assessment) {
    return JournalWriter.newest(assessment)
        .flatMap(r -> request.data().history().version(r.version()))
        .or(() -> request.data().history().on(request.today()))
        .orElseThrow();
  }

  /** Listing a case on an agenda is recorded in its journal, so most cases need no query. */
  private Stream<CaseView.MeetingLink> links(String id, Journal journal, Assessment whole) {
    return journal.stream()
            .noneMatch(entry -> entry.event() instanceof ProgressEvent.DecisionScheduled)
        ? Stream.empty()
        : request.tx().meetings().ofCase(partnership(), id).stream()
            .filter(row -> !row.meeting().cancelled() && !row.item().isRemoved())
            .map(row -> link(row, journal))
            .filter(
                link ->
                    link.concluded()
                        || !whole.decidedBefore(link.startsAt(), link.item(), journal));
  }

  private CaseView.MeetingLink link(CaseMeetingRow row, Journal journal) {
    return new CaseView.MeetingLink(
        row.meeting().body(),
        request.bodyName(row.meeting().body()),
        row.meeting().meeting(),
        row.item().item(),
        row.item().review().orElse(""),
        row.item().step().orElse(""),
        row.meeting().starts(),
        request.data().calendar().closed(LondonTime.dayOf(row.meeting().startsAt())),
        !row.item().isUnheard(),
        lastBooking(row.item().item(), journal));
  }

  private static long lastBooking(String item, Journal journal) {
    return journal
        .active()
        .filter(
            known ->
                known.event() instanceof ProgressEvent.DecisionScheduled planned
                    && planned.item().equals(item))
        .mapToLong(known -> known.sequence())
        .max()
        .orElse(0);
  }

  /** Returns the view of an accessible case, either now or as known at an instant. */
  public CaseView ofCase(RequestContext.OpenedCase opened, Optional<Instant> knownAt) {
    Assessment assessment =
        knownAt.map(at -> Engine.assess(opened.caseFile(), at, at)).orElse(opened.assessment());
    return ofCase(opened.row().id(), opened.journal(), assessment, opened.assessment());
  }

  public CaseView ofCase(RequestContext.OpenedCase opened) {
    return ofCase(opened, Optional.empty());
  }

  private static List<String> reviewsLedBy(PersonId person, CaseFile caseFile, Assessment now) {
    Authority authority = caseFile.authorityAt(now.about());
    return now.reviews().stream()
        .filter(review -> new ReviewRoles(caseFile, review).isReviewer(person, authority))
        .map(ReviewStatus::review)
        .toList();
  }

  /**
   * Returns a referral as the case that it would open, with nothing hidden and nothing to do. Does
   * not check access.
   */
  public CaseView ofReferral(UnacceptedReferral referral) {
    CaseFile caseFile = referral.caseFile();
    String reference = referral.row().reference();
    Instant received = referral.row().received();
    Assessment assessment = Engine.assess(caseFile, received, received);
    Framework framework = framework(assessment);
    return new CaseView(
        request.caller(),
        reference,
        reference,
        "Public referral " + reference,
        framework,
        request.data().history(),
        assessment,
        caseFile.journal(),
        List.of(),
        request.data().names(),
        List.of(),
        Family.of(caseFile.journal(), Instant.MAX).withFacts(assessment.facts(), framework),
        new CaseView.Restrictions(
            List.of(), List.of(), Set.of(), List.of(), Set.of(), PlanProposals.UsedNumbers.NONE),
        new CaseView.Permissions(
            List.of(),
            List.of(),
            Set.of(),
            new CaseView.AccessManagement(false, 0),
            List.of(),
            List.of()),
        "");
  }

  /**
   * Adds the entries about links that the caller may know of, as a full reader of both cases, until
   * either is erased. The engine sees one case at a time, so it hides them from everyone.
   */
  private List<JournalEntry> withVisibleLinks(VisibleCase visible, List<JournalEntry> whole) {
    List<JournalEntry> links =
        whole.stream().filter(entry -> entry.event() instanceof CaseLinkEvent).toList();
    if (links.isEmpty()
        || !visible.toDeclare().isEmpty()
        || visible.limited().contains(ReviewType.OF_CASE)
        || RetentionStatus.ended(whole).isPresent()) {
      return visible.journal();
    }
    return Journal.of(whole)
        .part(
            Stream.concat(
                    visible.journal().stream(),
                    links.stream()
                        .filter(entry -> readsLinked(((CaseLinkEvent) entry.event()).reference())))
                .sorted(Comparator.comparingLong(JournalEntry::sequence))
                .toList());
  }

  private boolean readsLinked(String reference) {
    return request
        .open(reference)
        .filter(other -> other.undeclared().isEmpty())
        .filter(other -> RetentionStatus.ended(other.journal().entries()).isEmpty())
        .filter(other -> request.reads(other.row().id(), ReviewType.OF_CASE))
        .isPresent();
  }
}
