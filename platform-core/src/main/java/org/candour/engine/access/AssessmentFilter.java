package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.Result;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;

/**
 * Narrows what is derived from a journal (facts, steps, deadlines, offers and actions) to one
 * reader. A review that they do not read in full keeps their own tasks and the outcomes that they
 * have been told.
 *
 * @param visible the entries that the reader may see
 * @param shared the steps, or referrals, that the framework explicitly shares with the reader
 */
record AssessmentFilter(
    CaseFile caseFile, CaseReader reader, Journal visible, Set<ReviewStepKey> shared) {
  private static final Reason WAITING =
      Reason.authority("Other tasks in the review must be completed first.");
  private static final Reason NOT_NEEDED = Reason.authority("This is no longer needed.");

  /**
   * Filters an assessment.
   *
   * @param withheld the places of entries that are hidden or redacted, which a finding may quote
   */
  Assessment apply(Assessment assessment, Set<Long> withheld) {
    boolean reads = reader.reads(ReviewType.OF_CASE);
    NameDisclosure names = new NameDisclosure(caseFile, assessment, reader);
    List<ReviewStatus> reviews = new ArrayList<>();
    for (ReviewStatus review : assessment.reviews()) {
      ReviewStatus shown = review(review, names);
      // That a further review was opened is itself an outcome.
      if (reviews.isEmpty() || reader.reads(review.review()) || concernsReader(shown)) {
        reviews.add(shown);
      }
    }
    Facts facts =
        reads
            ? assessment.facts()
            : new DeathsForAgency(caseFile, reader, assessment).update(facts(assessment));
    List<Assessment.Attention> findings =
        new LazyList<>(
            () ->
                assessment.findings().stream()
                    .filter(finding -> !withheld.contains(finding.sequence()))
                    .filter(finding -> reads || isVisible(finding.sequence()))
                    .toList());
    ActionPlan plan =
        assessment.plan().isEmpty()
            ? assessment.plan()
            : ActionPlan.of(visible.asOf(assessment.knownAt()).known());
    return new Assessment(
        assessment.times(),
        assessment.details().withFacts(facts),
        new Assessment.Pathways(
            reviews, assessment.caseDuties().map(duties -> review(duties, names))),
        new Assessment.Concerns(findings, reader.audits() ? assessment.workList() : List.of()),
        plan);
  }

  private boolean isVisible(long sequence) {
    return visible.stream().anyMatch(entry -> entry.sequence() == sequence);
  }

  private boolean concernsReader(ReviewStatus shown) {
    String id = shown.review();
    return !shown.steps().isEmpty()
        || reader.referred(id)
        || reader.carried().reviews().contains(id)
        || visible.stream()
            .anyMatch(
                entry ->
                    entry.event() instanceof CommentEvent comment && comment.review().equals(id))
        || shared.stream().anyMatch(step -> step.review().equals(id))
        || visible.stream()
            .anyMatch(
                entry ->
                    entry.event() instanceof ActionAgreed action && action.review().equals(id));
  }

  /**
   * Who the case is about, what the reader's own tasks depend on, and what they can read anyway.
   */
  private Facts facts(Assessment assessment) {
    if (reader.onlyReceivesReport()) {
      return Facts.none();
    }
    Set<String> needed = new HashSet<>();
    assessment.all().forEach(review -> needed.addAll(factsNeeded(review)));
    Map<String, Value> values = new HashMap<>(assessment.facts().values());
    Meanings meanings = assessment.facts().meanings();
    values.keySet().removeIf(id -> !meanings.of(id).identifiesSubject() && !needed.contains(id));
    Facts first =
        new CaseJournalIndex(assessment.knownAt(), caseFile.withJournal(visible))
            .facts()
            .with(
                reader.handlesContacts()
                    ? values
                    : new FamilyForAgency(caseFile, reader).limitAddress(values));
    Map<String, Map<String, Value>> others = new LinkedHashMap<>();
    Family.of(caseFile.journal(), assessment.knownAt())
        .withoutDueDates(assessment.facts())
        .others()
        .forEach(
            (member, own) -> others.put(member, limit(own, needed, meanings.forFurtherSubject())));
    return new Facts(first.values(), others, meanings);
  }

  /** A further subject's address is a family detail, which has its own limits. */
  private static Map<String, Value> limit(
      Map<String, Value> own, Set<String> needed, Meanings meanings) {
    Map<String, Value> shown = new HashMap<>(own);
    shown.replaceAll(
        (id, value) ->
            !meanings.of(id).locatesSubject()
                    && (meanings.of(id).identifiesSubject() || needed.contains(id))
                ? value
                : new Value.NotKnown());
    return shown;
  }

  private Set<String> factsNeeded(ReviewStatus review) {
    Set<String> needed = new HashSet<>();
    review.steps().stream()
        .filter(step -> step.step() instanceof Step.Obligation && reader.hasTask(review, step))
        .flatMap(step -> step.step().questions().stream())
        .forEach(
            question -> {
              if (!question.mustBe().isEmpty()) {
                needed.add(question.field().id()); // it may rule out one way of answering
              }
              question.each().ifPresent(fact -> needed.add(fact.id()));
              question.onlyWhen().ifPresent(condition -> condition.factIds().forEach(needed::add));
            });
    if (reader.duties(review).findAny().isPresent()) {
      // A notice to a national body states when the incident happened and how serious it was.
      caseFile.frameworkOf(review).stream()
          .flatMap(framework -> framework.facts().values().stream())
          .filter(fact -> !fact.personal())
          .forEach(fact -> needed.add(fact.id()));
    }
    return needed;
  }

  private ReviewStatus review(ReviewStatus review, NameDisclosure names) {
    if (reader.reads(review.review())) {
      return review;
    }
    Set<String> outcomes = reader.knownOutcomes(review);
    Predicate<ReviewEnding> known =
        ending -> ending.by().map(Step::id).map(outcomes::contains).orElse(true);
    List<StepStatus> steps = new ArrayList<>();
    List<Offer> offers = new ArrayList<>();
    for (StepStatus step : review.steps()) {
      String id = step.step().id();
      if (outcomes.contains(id)) {
        steps.add(outcomeOnly(step));
      } else if (reader.hasTask(review, step)) {
        steps.add(keepingOvertaken(step, task(review, step)));
        review.offers().stream().filter(offer -> isOffered(offer, step)).forEach(offers::add);
      }
    }
    return new ReviewStatus(
        review.review(),
        review.type(),
        review.version(),
        review.opened(),
        reader.referred(review.review()) ? review.agency() : "",
        List.of(),
        steps,
        offers,
        review.closed().filter(known),
        review.ended().filter(known),
        List.of(),
        Map.of(),
        Set.of(),
        reader.handlesContacts() ? review.delays() : List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        names.inCase(review));
  }

  private static StepStatus keepingOvertaken(StepStatus whole, StepStatus shown) {
    if (whole.owedAfterDecision() && shown.state() == State.OPEN) {
      return shown.asOwedAfterDecision();
    }
    if (shown.state() != State.NOT_ASKED) {
      return shown;
    }
    return (whole.overtaken() ? shown.asOvertaken(NOT_NEEDED) : shown).withSkip(whole.skip());
  }

  /** Other offers carry refusals that quote the criteria or the steps before. */
  private static boolean isOffered(Offer offer, StepStatus step) {
    boolean duty = step.step() instanceof Step.Obligation && step.state() != State.WAITS;
    return offer.step().equals(step.step().id()) && (duty || offer.act() == Offer.Act.EXTEND);
  }

  private static StepStatus outcomeOnly(StepStatus decision) {
    Result result =
        new Result(
            decision.outcome(),
            decision.outcomeLabel(),
            Optional.empty(),
            decision.met(),
            decision.result().provenance());
    return StepStatus.withoutDetails(decision.step(), State.MET, List.of())
        .with(result.withOrigin(decision.result().origin().map(AssessmentFilter::outcomeOnly)))
        .withSubstitution(
            decision.replacement().map(AssessmentFilter::outcomeOnly).stream().toList());
  }

  private StepStatus task(ReviewStatus review, StepStatus step) {
    Owner owner = step.step().owner();
    if (owner instanceof Owner.ByAgency) {
      return ownReturn(review, step);
    }
    boolean owns = step.step() instanceof Step.Obligation && reader.holds(owner, review);
    return StepStatus.withoutDetails(step.step(), step.state(), reasons(step.state()))
        .with(step.schedule())
        .with(owns ? step.result() : Result.timeOnly(step.met()).with(step.result().provenance()));
  }

  /** The request as if no other agency had been asked. Extending it needs all of its deadlines. */
  private StepStatus ownReturn(ReviewStatus review, StepStatus step) {
    Map<String, String> answers = new HashMap<>(step.byAgency());
    answers.keySet().removeIf(agency -> !reader.represents(agency));
    boolean extendsIt = reader.canExtend(review, step);
    List<StepDeadline> deadlines =
        step.due().stream()
            .filter(due -> extendsIt || due.agency().filter(reader::represents).isPresent())
            .toList();
    Set<String> closed =
        step.closed().stream().filter(reader::represents).collect(Collectors.toSet());
    boolean answered =
        !(answers.isEmpty() && closed.isEmpty())
            && (step.overtaken()
                ? deadlines.isEmpty()
                : deadlines.stream().noneMatch(StepDeadline::isOpen));
    State state = answered ? State.MET : step.state();
    Optional<EventTime> met =
        answered
            ? deadlines.stream().flatMap(due -> due.met().stream()).findFirst()
            : Optional.empty();
    return StepStatus.withoutDetails(step.step(), state, reasons(state))
        .with(new StepStatus.Schedule(deadlines, step.planned()))
        .with(Result.timeOnly(met))
        .answeredBy(answers)
        .closedFor(closed);
  }

  private static List<Reason> reasons(State state) {
    return switch (state) {
      case WAITS -> List.of(WAITING);
      case NOT_ASKED -> List.of(NOT_NEEDED);
      case OPEN, MET, RETURNED, WITH_LADDER -> List.of();
    };
  }
}
