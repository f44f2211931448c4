package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The engine's result for one case: its status, deadlines and available actions, with reasons.
 *
 * @param plan the reviews' recommendations and the resulting actions
 */
public record Assessment(
    Times times, Details details, Pathways pathways, Concerns concerns, ActionPlan plan) {

  /**
   * The instants for which a case is assessed.
   *
   * @param knownAt the knowledge cut-off; entries recorded later are ignored
   * @param about the instant at which lateness is evaluated
   */
  public record Times(Instant knownAt, Instant about) {}

  /**
   * What is recorded about the case as a whole.
   *
   * @param closure present if the case was opened by mistake or passed to another area
   */
  public record Details(Optional<String> reference, Facts facts, Optional<CaseClosure> closure) {
    public Details withFacts(Facts other) {
      return new Details(reference, other, closure);
    }
  }

  /**
   * The status of each pathway that the case follows.
   *
   * @param caseDuties the duties of the case itself, independent of any review; empty if the
   *     framework has none
   */
  public record Pathways(List<ReviewStatus> reviews, Optional<ReviewStatus> caseDuties) {
    public Pathways {
      reviews = List.copyOf(reviews);
    }

    private Pathways mapReviews(UnaryOperator<ReviewStatus> change) {
      return new Pathways(reviews.stream().map(change).toList(), caseDuties);
    }

    private Pathways withNothingOwed(Reason reason) {
      return new Pathways(
          reviews.stream().map(review -> review.withNothingOwed(reason)).toList(),
          caseDuties.map(duties -> duties.withNothingOwed(reason)));
    }
  }

  /**
   * The entries that need someone's attention.
   *
   * @param findings the entries that need reconsidering after a correction or a breach
   * @param workList the findings on the business unit's work list
   */
  public record Concerns(List<Attention> findings, List<WorkListItem> workList) {
    public static final Concerns NONE = new Concerns(List.of(), List.of());

    public Concerns {
      findings = LazyList.orCopy(findings);
      workList = LazyList.orCopy(workList);
    }
  }

  public Instant knownAt() {
    return times.knownAt();
  }

  public Instant about() {
    return times.about();
  }

  public Optional<String> reference() {
    return details.reference();
  }

  public Facts facts() {
    return details.facts();
  }

  public Optional<CaseClosure> closure() {
    return details.closure();
  }

  /** Returns the closure if the case was opened by mistake, so that nothing in it counts. */
  public Optional<CaseClosure> mistake() {
    return closure().filter(CaseClosure::isMistake);
  }

  public List<ReviewStatus> reviews() {
    return pathways.reviews();
  }

  /** Returns the reviews that were neither replaced nor opened by mistake. */
  public List<ReviewStatus> standingReviews() {
    return reviews().stream().filter(review -> !review.isSetAside()).toList();
  }

  public Optional<ReviewStatus> caseDuties() {
    return pathways.caseDuties();
  }

  public List<Attention> findings() {
    return concerns.findings();
  }

  public List<WorkListItem> workList() {
    return concerns.workList();
  }

  /** Returns a copy in which no step is owed. A case that was passed on keeps its local actions. */
  public Assessment closed(CaseClosure closure) {
    return new Assessment(
        times,
        new Details(reference(), facts(), Optional.of(closure)),
        pathways.withNothingOwed(closure.reason()),
        Concerns.NONE,
        closure.isMistake() ? ActionPlan.none() : plan);
  }

  /** Returns a copy for an erased case, so that the missing data creates no new obligations. */
  public Assessment erased(Reason reason) {
    return new Assessment(times, details, pathways.withNothingOwed(reason), Concerns.NONE, plan);
  }

  /**
   * Returns whether no step is outstanding. A duty of the case itself keeps the case open once it
   * is required, but not while that is unknown. A referral that started no review keeps it open
   * until it has been dealt with.
   */
  public boolean concluded() {
    return caseDuties().stream()
            .flatMap(review -> review.steps().stream())
            .noneMatch(s -> s.state() == StepStatus.State.OPEN)
        && reviews().stream().allMatch(ReviewStatus::isFinished)
        && workList().stream().noneMatch(WorkListItem::referral);
  }

  /**
   * Returns a copy that includes the facts answered by an act, so that the act's own guards use
   * them.
   */
  public Assessment withFacts(Map<String, Value> more) {
    if (more.isEmpty()) {
      return this;
    }
    Facts known = facts().with(more);
    Pathways retested = pathways.mapReviews(review -> review.testedOn(known));
    return new Assessment(times, details.withFacts(known), retested, concerns, plan);
  }

  /** Returns a copy for a later instant within its {@link AssessmentValidity validity}. */
  public Assessment advancedTo(Instant now) {
    return new Assessment(new Times(now, now), details, pathways, concerns, plan);
  }

  /** Returns a copy with the case's final reference. */
  public Assessment withReference(String given) {
    return new Assessment(
        times, new Details(Optional.of(given), facts(), closure()), pathways, concerns, plan);
  }

  /** Returns a copy without these steps and their available actions. */
  public Assessment without(List<HiddenStep> unseen) {
    return redacted(review -> review.without(unseen));
  }

  /** Returns a copy with each review as it is shown to one reader. */
  public Assessment redacted(UnaryOperator<ReviewStatus> redaction) {
    return new Assessment(times, details, pathways.mapReviews(redaction), concerns, plan);
  }

  /** Returns the only review of a matter; empty for a case. */
  public Optional<ReviewStatus> matter() {
    for (ReviewStatus review : reviews()) {
      if (review.type().isMatter()) {
        return Optional.of(review);
      }
    }
    return Optional.empty();
  }

  /** Returns every review, followed by the case itself if it has duties of its own. */
  public List<ReviewStatus> all() {
    List<ReviewStatus> all = new ArrayList<>(reviews());
    caseDuties().ifPresent(all::add);
    return List.copyOf(all);
  }

  /** Returns a copy that shows only which reviews exist. */
  public Assessment withheld(Function<ReviewStatus, Optional<String>> disclosedName) {
    return new Assessment(
        times,
        new Details(reference(), Facts.none(), Optional.empty()),
        new Pathways(
            reviews().stream().map(review -> review.withheld(disclosedName.apply(review))).toList(),
            Optional.empty()),
        Concerns.NONE,
        ActionPlan.none());
  }

  /** Returns the status of one review, or of the case itself if the id is empty. */
  public Optional<ReviewStatus> review(String id) {
    for (ReviewStatus review : reviews()) {
      if (review.review().equals(id)) {
        return Optional.of(review);
      }
    }
    return caseDuties().filter(duties -> duties.review().equals(id));
  }

  /** Returns the status of a review's step. */
  public Optional<StepStatus> step(String review, String step) {
    return review(review).flatMap(found -> found.step(step));
  }

  /** Returns a step as its review's type defines it, even if its status is hidden. */
  public Optional<Step> stepDefinition(String review, String step) {
    return review(review).flatMap(found -> found.type().step(step));
  }

  /** Whether an unheard item is no longer for a meeting that starts at this time. */
  public boolean leftAgenda(String review, String item, EventTime starts, Journal journal) {
    return decidedBefore(starts, item, journal)
        || review(review)
            .filter(ReviewStatus::isSetAside)
            .flatMap(ReviewStatus::closed)
            .filter(ended -> !ended.when().day().isAfter(starts.day()))
            .isPresent();
  }

  /**
   * Whether another meeting decided an agenda item after it was listed and before its own began.
   */
  public boolean decidedBefore(EventTime meeting, String item, Journal journal) {
    DecisionScheduled listed = null;
    for (KnownEntry known : journal.active().toList()) {
      if (known.event() instanceof DecisionScheduled planned && planned.item().equals(item)) {
        listed = planned;
      } else if (listed != null
          && known.latest().isBefore(meeting.start())
          && decides(known.event(), listed)) {
        return true;
      }
    }
    return false;
  }

  private boolean decides(JournalEvent event, DecisionScheduled listed) {
    Optional<Step> step = stepDefinition(listed.review(), listed.step());
    return ReviewStepKey.from(event).equals(ReviewStepKey.from(listed))
        && event.basedOnSitting().filter(at -> !at.meeting().equals(listed.meeting())).isPresent()
        && ReviewJournalIndex.outcomeOf(event)
            .flatMap(outcome -> step.filter(decision -> !decision.goesBack(outcome)))
            .isPresent();
  }

  /** Returns the steps of every review, and the duties of the case itself. */
  public Stream<StepStatus> steps() {
    return all().stream().flatMap(review -> review.steps().stream());
  }

  /** Returns all open deadlines of the case and its reviews, soonest first. */
  public List<StepDeadline> open() {
    return all().stream()
        .flatMap(
            review -> review.steps().stream().filter(step -> !concernsOtherCases(review, step)))
        .flatMap(step -> step.due().stream())
        .filter(StepDeadline::isOpen)
        .sorted(StepDeadline.SOONEST)
        .toList();
  }

  /**
   * Whether a duty of the case waits for a fact that none of its reviews asks for, as a notice
   * about a looked-after child does in an adult's case. It is neither listed nor due.
   */
  public boolean concernsOtherCases(ReviewStatus review, StepStatus status) {
    return review.type().isOfCase()
        && status.state() == StepStatus.State.WAITS
        && status.step().guard().onlyWhen().stream()
            .filter(condition -> condition.evaluate(facts()).answer() == Answer.NOT_KNOWN)
            .flatMap(Criterion::factIds)
            .filter(fact -> facts().of(fact) instanceof Value.NotKnown)
            .anyMatch(
                fact ->
                    reviews().stream()
                        .noneMatch(other -> other.type().referral().facts().contains(fact)));
  }

  /**
   * An entry on the business unit's work list until it has been dealt with.
   *
   * @param since when the entry was recorded
   * @param referral whether it is a referral that started no review, which keeps the case open
   * @param rule the rule that was breached
   */
  public record WorkListItem(long sequence, Instant since, boolean referral, Optional<Rule> rule) {}

  /** A finding that needs reconsidering, with the sequence number of its entry. */
  public record Attention(long sequence, Reason reason) {}

  /** Returns a copy with another action plan. */
  public Assessment withPlan(ActionPlan other) {
    return new Assessment(times, details, pathways, concerns, other);
  }

  /** Returns the types of the case's reviews. */
  public List<ReviewType> types() {
    return reviews().stream().map(ReviewStatus::type).toList();
  }
}
