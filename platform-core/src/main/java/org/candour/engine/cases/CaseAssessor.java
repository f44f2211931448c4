package org.candour.engine.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReviewEvent.ReviewContinued;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.CarriedDecision;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ClosureCap;
import org.candour.engine.assessment.DeemedAnswerResolver;
import org.candour.engine.assessment.DisagreementBlocks;
import org.candour.engine.assessment.EarliestDates;
import org.candour.engine.assessment.InvitedReconsideration;
import org.candour.engine.assessment.LateWorkReader;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.OutsideSendBack;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.RecommendationFollowUp;
import org.candour.engine.assessment.Reopening;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SentRequests;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepReader;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.VersionMove;
import org.candour.engine.casemigration.PreMigrationView;
import org.candour.engine.documents.MissingReport;
import org.candour.engine.progress.DecidedOpening;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.NationalCap;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Prohibitions;

/** Derives a case's assessment from its journal. */
public record CaseAssessor(CaseFile caseFile, Instant knownAt, Instant about) {

  /**
   * Assesses the status only, without available actions or findings. Intended for dry runs over
   * many cases.
   */
  public Assessment assessStatusOnly() {
    CaseJournalIndex index = new CaseJournalIndex(knownAt, caseFile);
    List<ReviewStatus> alone = reviewsInIsolation(index);
    DisagreementBlocks blocks = new DisagreementBlocks(alone, index.facts());
    return assessment(
        index, pathways(index, alone, blocks), Assessment.Concerns.NONE, ActionPlan.none());
  }

  /** Relates the reviews to each other, and to the case's own duties. */
  private Assessment.Pathways pathways(
      CaseJournalIndex index, List<ReviewStatus> alone, DisagreementBlocks blocks) {
    List<ReviewStatus> reviews = alone.stream().map(r -> r.blockedBy(blocks)).toList();
    Optional<ReviewStatus> duties =
        index.caseDuties().flatMap(own -> caseDuties(index, own, alone));
    NationalCap cap =
        new NationalCap(
            new Assessment(
                new Assessment.Times(knownAt, about),
                new Assessment.Details(index.reference(), index.facts(), Optional.empty()),
                new Assessment.Pathways(reviews, duties),
                Assessment.Concerns.NONE,
                ActionPlan.none()),
            index.journal());
    return new Assessment.Pathways(reviews.stream().map(cap::applyTo).toList(), duties);
  }

  private Assessment assessment(
      CaseJournalIndex index,
      Assessment.Pathways pathways,
      Assessment.Concerns concerns,
      ActionPlan plan) {
    Assessment.Times times = new Assessment.Times(knownAt, about);
    Assessment.Details details =
        new Assessment.Details(index.reference(), index.facts(), Optional.empty());
    return ended(index, new Assessment(times, details, pathways, concerns, plan));
  }

  /** No step is owed in a case that has been closed or erased. */
  private static Assessment ended(CaseJournalIndex index, Assessment assessment) {
    Assessment left = CaseClosure.in(index).map(assessment::closed).orElse(assessment);
    return RetentionValidator.erased(index.all()).map(left::erased).orElse(left);
  }

  /**
   * Returns the reviews as a closure found them, with the deadlines and delays that it released.
   */
  public List<ReviewStatus> reviewsBefore(CaseClosure closure) {
    return new CaseAssessor(
            caseFile, knownAt, Collections.min(List.of(about, closure.when().start())))
        .reviewsInIsolation(new CaseJournalIndex(knownAt, caseFile));
  }

  /** Returns the case's own duties as a closure found them. */
  public Optional<ReviewStatus> dutiesBefore(CaseClosure closure) {
    CaseAssessor then =
        new CaseAssessor(
            caseFile, knownAt, Collections.min(List.of(about, closure.when().start())));
    CaseJournalIndex index = new CaseJournalIndex(knownAt, caseFile);
    return index.caseDuties().flatMap(duties -> then.caseDuties(index, duties, List.of()));
  }

  private List<ReviewStatus> reviewsInIsolation(CaseJournalIndex index) {
    return index.reviews().stream().flatMap(r -> review(index, r).stream()).toList();
  }

  /** Returns the full assessment. */
  public Assessment assess() {
    CaseJournalIndex index = new CaseJournalIndex(knownAt, caseFile);
    List<ReviewStatus> alone = reviewsInIsolation(index);
    DisagreementBlocks blocks = new DisagreementBlocks(alone, index.facts());
    Assessment.Pathways related = pathways(index, alone, blocks);
    List<ReviewStatus> reviews = related.reviews();
    AttentionItemSelector selector = new AttentionItemSelector(index);
    OpenFindings open = new OpenFindings(caseFile, index, reviews);
    List<Attention> findings = new LazyList<>(() -> selector.unresolved(open.all()));
    Assessment.Pathways pathways =
        new Assessment.Pathways(
            reviews.stream().map(r -> withOffers(index, r, findings, blocks)).toList(),
            related.caseDuties().map(review -> withOffers(index, review, findings, blocks)));
    Assessment.Concerns concerns =
        new Assessment.Concerns(
            findings, new LazyList<>(() -> selector.all(open.forBusinessUnit(findings))));
    return assessment(index, pathways, concerns, index.plan());
  }

  private ReviewStatus withOffers(
      CaseJournalIndex index,
      ReviewStatus review,
      List<Attention> findings,
      DisagreementBlocks blocks) {
    return review.withOffers(new LazyList<>(() -> offers(index, review, findings, blocks)));
  }

  private List<Offer> offers(
      CaseJournalIndex index,
      ReviewStatus review,
      List<Attention> findings,
      DisagreementBlocks blocks) {
    Set<Long> open =
        findings.stream().map(Attention::sequence).collect(Collectors.toCollection(HashSet::new));
    review.steps().stream()
        .filter(step -> step.step() instanceof Step.Decision)
        .filter(new InvitedReconsideration(review)::of)
        .forEach(challenged -> challenged.sequence().ifPresent(open::add));
    review.steps().stream()
        .filter(
            step ->
                PublicationChecklist.awaitsResending(
                    review, step, index.journal(), LondonTime.dayOf(about)))
        .forEach(notice -> notice.sequence().ifPresent(open::add));
    return caseFile
        .frameworks()
        .version(review.version())
        .map(f -> new OfferBuilder(f, index.facts(), about, review.type(), review.steps(), open))
        .map(
            o ->
                review.steps().stream()
                    .flatMap(s -> o.of(s).stream().map(offer -> blocked(review, s, offer, blocks)))
                    .map(offer -> SendingRule.applyTo(offer, review, index.journal()))
                    .toList())
        .orElse(List.of());
  }

  /** Adds the reasons that block some of the offer's options. */
  private Offer blocked(
      ReviewStatus review, StepStatus step, Offer offer, DisagreementBlocks blocks) {
    Framework framework = caseFile.frameworks().version(review.version()).orElseThrow();
    return offer.refusing(option -> blocks.againstOutcome(framework, review, step, option.id()));
  }

  /** A review cannot be read without its framework version, but the store never loses one. */
  private Optional<ReviewStatus> review(CaseJournalIndex index, ReviewJournalIndex review) {
    return caseFile
        .frameworks()
        .version(review.version())
        .flatMap(
            f ->
                Optional.ofNullable(f.reviews().get(review.type()))
                    .map(t -> read(index, review, f, t, index.setAside(review.id(), t))));
  }

  /** Assesses the case's own duties. The case closes with its last review, once all have closed. */
  private Optional<ReviewStatus> caseDuties(
      CaseJournalIndex index, ReviewJournalIndex itself, List<ReviewStatus> reviews) {
    if (reviews.stream().anyMatch(review -> review.type().isMatter())) {
      return Optional.empty();
    }
    List<ReviewStatus> standing = reviews.stream().filter(review -> !review.isSetAside()).toList();
    List<ReviewEnding> closed = standing.stream().flatMap(r -> r.closed().stream()).toList();
    Optional<ReviewEnding> last =
        closed.size() < standing.size()
            ? Optional.empty()
            : closed.stream()
                .max(Comparator.comparing(reviewEnding -> reviewEnding.when().start()));
    return caseFile
        .frameworks()
        .version(itself.version())
        .flatMap(f -> f.ofCase().map(t -> read(index, itself, f, t, last)));
  }

  private ReviewStatus read(
      CaseJournalIndex index,
      ReviewJournalIndex whole,
      Framework framework,
      ReviewType type,
      Optional<ReviewEnding> ended) {
    ReviewJournalIndex review = whole.reopened(type);
    Map<Long, Optional<ReviewStatus>> earlier = new HashMap<>();
    Function<KnownEntry, Optional<ReviewStatus>> before =
        entry -> earlier.computeIfAbsent(entry.sequence(), sequence -> before(whole.id(), entry));

    Optional<VersionMove> move =
        whole
            .moved()
            .flatMap(entry -> before.apply(entry).map(was -> new VersionMove(was, entry, about)));
    Optional<OutsideSendBack> sentBack =
        OutsideSendBack.latest(type, whole)
            .flatMap(entry -> before.apply(entry).map(was -> new OutsideSendBack(was, entry)));
    Optional<CarriedDecision> carried = carried(index, review, type);
    StepReader steps =
        new DeemedAnswerResolver(type, about, move.map(made -> made.deemed(type)).orElse(Map.of()))
            .read(
                review,
                (entries, at, silent) ->
                    new StepReader(
                        framework,
                        type,
                        entries,
                        index,
                        caseFile.calendar(),
                        at,
                        silent,
                        ended,
                        carried,
                        move.map(SentRequests::keptBy).orElse(SentRequests.NONE)));
    List<StepStatus> underVersion =
        EarliestDates.apply(type, ClosureCap.apply(type, steps.all(), about));
    List<Reopening> reopenings = new ArrayList<>();
    Reopening.latest(type, whole)
        .flatMap(entry -> before.apply(entry).map(was -> new Reopening(was, entry, review, about)))
        .ifPresent(reopenings::add);
    upstreamReopenings(index, whole)
        .max(Comparator.comparing(KnownEntry::sequence))
        .flatMap(entry -> before.apply(entry).map(was -> new Reopening(was, entry, review, about)))
        .ifPresent(reopenings::add);
    SetAsideReviews.in(index.journal())
        .replacedBy(whole.id())
        .forEach(
            (replaced, entry) ->
                before(replaced, entry)
                    .map(was -> Reopening.restated(was, type, underVersion))
                    .ifPresent(was -> reopenings.add(new Reopening(was, entry, review, about))));
    List<StepStatus> moved = carriedThrough(underVersion, reopenings, move);
    List<StepStatus> all = sentBack.map(back -> back.apply(moved)).orElse(moved);
    Optional<PolicyGap> gap = ended.isPresent() ? Optional.empty() : steps.gapReached();
    Optional<ReviewEnding> closed = steps.closed().filter(ending -> gap.isEmpty());
    Optional<LocalDate> owesActions =
        ended.isPresent()
            ? Optional.empty()
            : RecommendationFollowUp.owedSince(review.id(), all, index);
    Optional<ReviewEnding> last =
        type.isOfCase() || gap.isPresent() || owesActions.isPresent()
            ? closed
            : closed.or(() -> ReviewEnding.byLastStep(all));
    ReviewStatus status =
        new ReviewStatus(
            review.id(),
            type,
            review.version(),
            index.referralOf(review).happened(),
            review.agency(),
            ReviewStatus.tests(type, index.facts()),
            all,
            List.of(),
            closed,
            last,
            new Prohibitions(type, index.facts()).all(),
            review.namedOn(),
            Set.of(),
            index
                .delays(review.id())
                .until(last.map(ending -> ending.when().day()), () -> ReportSignOff.day(type, all)),
            sentBack
                .filter(
                    back -> back.sequence() > whole.moved().map(KnownEntry::sequence).orElse(0L))
                .map(back -> back.former(all))
                .or(() -> move.map(made -> made.former(type, all, review))),
            new LazyList<>(() -> lateWork(index, whole, type, all)),
            gap,
            owesActions,
            Optional.empty());
    return status
        .owedBy(responsible(framework, index, status))
        .lackingReportAt(MissingReport.steps(status, index.journal()));
  }

  /** Returns the deferrals and send-backs, since a review opened, of those that decided for it. */
  private Stream<KnownEntry> upstreamReopenings(CaseJournalIndex index, ReviewJournalIndex review) {
    return index
        .chain()
        .decidedIn(review.id())
        .flatMap(id -> index.review(id).stream())
        .flatMap(
            earlier ->
                caseFile
                    .frameworks()
                    .version(earlier.version())
                    .flatMap(framework -> framework.pathway(earlier.type()))
                    .stream()
                    .flatMap(type -> Reopening.all(type, earlier)))
        .filter(entry -> entry.sequence() > review.opening().sequence());
  }

  /** A review that was opened by mistake never owed anything. */
  private List<StepDeadline> lateWork(
      CaseJournalIndex index, ReviewJournalIndex review, ReviewType type, List<StepStatus> steps) {
    SetAsideReviews setAside = SetAsideReviews.in(index.journal());
    if (setAside.isMistake(review.id())) {
      return List.of();
    }
    Optional<KnownEntry> replacement = Optional.ofNullable(setAside.entries().get(review.id()));
    CaseAssessor unreplaced = replacement.map(this::asBefore).orElse(this);
    List<KnownEntry> changes = new ArrayList<>(Reopening.all(type, review).toList());
    upstreamReopenings(index, review).forEach(changes::add);
    replacement.ifPresent(changes::add);
    FirstLimit.screenings(type, steps)
        .flatMap(step -> step.sequence().flatMap(index.journal()::find).stream())
        .forEach(changes::add);
    Map<Long, Optional<ReviewStatus>> earlier = new HashMap<>();
    return new LateWorkReader(
            review,
            changes,
            entry ->
                earlier.computeIfAbsent(
                    entry.sequence(), sequence -> unreplaced.before(review.id(), entry)))
        .read(steps);
  }

  /** Carries deadlines through reopenings and the latest move, in the order that they happened. */
  private static List<StepStatus> carriedThrough(
      List<StepStatus> steps, List<Reopening> reopenings, Optional<VersionMove> move) {
    Map<Long, UnaryOperator<List<StepStatus>>> changes = new TreeMap<>();
    reopenings.forEach(back -> changes.put(back.entry().sequence(), back::apply));
    move.ifPresent(made -> changes.put(made.move().sequence(), made::apply));
    List<StepStatus> carried = steps;
    for (UnaryOperator<List<StepStatus>> change : changes.values()) {
      carried = change.apply(carried);
    }
    return carried;
  }

  /** Returns the earlier decision that a review reads as its own, unless it has gone back on it. */
  private Optional<CarriedDecision> carried(
      CaseJournalIndex index, ReviewJournalIndex review, ReviewType type) {
    Optional<ReviewContinued> link =
        index
            .chain()
            .decided(review.id())
            .filter(found -> !SetAsideReviews.in(index.journal()).isMistake(found.from()));
    if (link.isEmpty()) {
      return Optional.empty();
    }
    String outcome = link.get().decidedAs().orElseThrow();
    return DecidedOpening.decision(type, outcome)
        .filter(decision -> review.reopenedAt(decision.id()) == 0)
        .filter(
            decision ->
                review.of(decision.id()).stream()
                    .allMatch(entry -> ReviewJournalIndex.outcomeOf(entry.event()).isEmpty()))
        .flatMap(
            decision ->
                index
                    .review(link.get().from())
                    .flatMap(earlier -> review(index, earlier))
                    .flatMap(earlier -> CarriedDecision.from(earlier, type, decision, outcome)));
  }

  /** Reads one review, or the case's own duties, as it stood before an entry. */
  public Optional<ReviewStatus> before(String review, KnownEntry entry) {
    CaseAssessor then = asBefore(entry);
    CaseJournalIndex index = new CaseJournalIndex(knownAt, then.caseFile);
    return index
        .review(review)
        .flatMap(
            found ->
                review.equals(ReviewType.OF_CASE)
                    ? then.caseDuties(index, found, List.of())
                    : then.review(index, found));
  }

  private CaseAssessor asBefore(KnownEntry entry) {
    return new CaseAssessor(
        PreMigrationView.before(caseFile, entry.sequence()),
        knownAt,
        Collections.min(List.of(about, entry.happened().start())));
  }

  private OwnerVacancyCheck responsible(
      Framework framework, CaseJournalIndex index, ReviewStatus review) {
    Authority then = caseFile.authorityAt(about);
    return new OwnerVacancyCheck(then.seats(framework, index.facts()), then.day())
        .in(new ReviewRoles(caseFile, review));
  }
}
