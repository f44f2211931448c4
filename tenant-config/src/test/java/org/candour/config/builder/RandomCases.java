package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.example.PlayedReview;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepBranches;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;

/** Test fixture: plays cases of one review type with random facts, outcomes and order of work. */
record RandomCases(Random random, Framework framework, ReviewType review) {
  private static final int MAX_ACTS = 250;
  private static final int MAX_REFUSALS = 25;
  private static final int MAX_CASES = 12;

  /** Plays a case to its end, through a step if it can, and shows each state to an observer. */
  void finish(String through, Consumer<PlayedReview> observer) {
    List<Step> goals = review.step(through).stream().toList();
    finish(refer(goals, Optional.empty()), goals, observer);
  }

  private void finish(PlayedReview played, List<Step> goals, Consumer<PlayedReview> observer) {
    String refusal =
        play(
            played,
            goals,
            // The goals are put off, so that anything that can overtake them does.
            step -> !goals.contains(step),
            "",
            state -> {
              observer.accept(state);
              return false;
            });
    assertThat(
            played.status().steps().stream()
                .filter(step -> !step.isDone())
                .map(step -> step.step().id() + " " + step.state()))
        .as("steps left when no more can be done %s", refusal)
        .isEmpty();
    checkNothingOwed(played);
  }

  /** A review has reached a gap that the checker names, or has done what it decided to do. */
  private void checkNothingOwed(PlayedReview played) {
    ReviewStatus status = played.status();
    if (status.heldOpenBy().isPresent()) {
      assertThat(framework.gaps()).contains(status.heldOpenBy().get());
      assertThat(status.ended()).isEmpty();
      return;
    }
    for (StepStatus made : status.steps()) {
      if (made.step() instanceof Step.Decision decision
          && made.outcome()
              .flatMap(decision::option)
              .filter(DecisionOption::holdsReview)
              .isPresent()
          && status.closed().flatMap(ReviewEnding::by).filter(by -> !by.equals(decision)).isEmpty()
          && !isGapCarriedOn(made, played)) {
        assertThat(status.steps())
            .filteredOn(later -> review.precedes(decision.id(), later.step().id()))
            .as("the work after %s=%s", decision.id(), made.outcome())
            .anyMatch(later -> later.state() == StepStatus.State.MET);
      }
    }
  }

  /** A gap holds a review open only until another review is opened in the case. */
  private boolean isGapCarriedOn(StepStatus made, PlayedReview played) {
    return framework.gaps().stream()
            .anyMatch(gap -> gap.step().equals(made.step()) && gap.option().equals(made.outcome()))
        && played
            .caseFile()
            .journal()
            .activeEntries(ReviewEvent.ReviewOpened.class)
            .anyMatch(opening -> opening.sequence() > made.sequence().orElseThrow());
  }

  /** Plays a case until a step is open. */
  PlayedReview reach(Step step) {
    Predicate<PlayedReview> reached =
        state -> state.status(step.id()).state() == StepStatus.State.OPEN;
    for (int attempt = 0; attempt < MAX_CASES; attempt++) {
      PlayedReview played = refer(List.of(step), Optional.empty());
      play(played, List.of(step), other -> true, step.id(), reached);
      if (reached.test(played)) {
        return played;
      }
    }
    throw new AssertionError("No case reached " + step.id());
  }

  /** Asserts that some case can have an outcome, and plays that case to its end. */
  void choose(Step step, String outcome) {
    Optional<Criterion> condition =
        step instanceof Step.Decision decision
            ? decision
                .option(outcome)
                .flatMap(DecisionOption::onlyWhen)
                .or(
                    () ->
                        opened(step, outcome).flatMap(next -> next.onlyWhen().stream()).findFirst())
            : Optional.empty();
    Set<String> refusals = new TreeSet<>();
    for (int attempt = 0; attempt < MAX_CASES; attempt++) {
      PlayedReview played = refer(List.of(step), condition);
      giveRiseTo(List.of(step), played);
      Predicate<PlayedReview> reached =
          state -> state.status(step.id()).state() == StepStatus.State.OPEN;
      refusals.add(play(played, List.of(step), other -> true, step.id(), reached));
      List<String> reasons =
          reached.test(played) ? take(played, step, outcome) : List.of("Not open.");
      if (reasons.isEmpty()) {
        finish(played, List.of(), state -> {});
        return;
      }
      refusals.addAll(reasons);
    }
    // A condition may depend on answers that never vary, or exclude every case of this type.
    assertThat(condition).as("No case had %s=%s: %s", step.id(), outcome, refusals).isPresent();
  }

  /** Returns the types of review that can be started after an outcome. */
  private Stream<ReviewType> opened(Step step, String outcome) {
    return openings(step, outcome)
        .flatMap(task -> task.opens().flatMap(framework::pathway).stream());
  }

  /** Returns the tasks of opening another review that follow an outcome. */
  Stream<Step> openings(Step step, String outcome) {
    return review.steps().stream()
        .filter(later -> review.precedes(step.id(), later.id()))
        .filter(later -> StepGraph.follows(review, later, step, outcome))
        .filter(later -> later.opens().isPresent());
  }

  /** Takes a step and checks what that did. Returns why it was refused, if it was. */
  private List<String> take(PlayedReview played, Step step, String outcome) {
    List<Instant> due = dueDates(played, step);
    List<String> reasons = played.take(step, outcome);
    if (reasons.isEmpty() && step instanceof Step.Decision && step.goesBack(outcome)) {
      assertThat(played.status(step.id()).isDone()).as("%s after going back", step.id()).isFalse();
      if (!step.signsOffDocument() && !review.isMatter()) {
        assertThat(dueDates(played, step)).as("the deadlines of %s", step.id()).containsAll(due);
      }
    } else if (reasons.isEmpty()) {
      ReviewDocument.of(review).forEach(document -> checkVersions(played, step, outcome, document));
    }
    return reasons;
  }

  private static List<Instant> dueDates(PlayedReview played, Step step) {
    return played.status(step.id()).due().stream()
        .flatMap(due -> due.dueBefore().stream())
        .toList();
  }

  /** Only a version that has every sign-off is offered for publication, or published. */
  private void checkVersions(
      PlayedReview played, Step step, String outcome, ReviewDocument document) {
    String id = document.id();
    if (document.signOffs().contains(step) && ReviewDocuments.approves(step, outcome)) {
      PlayedReview later = played.copy();
      later.attach(document);
      for (Step other : document.signOffs()) {
        if (later.status(other.id()).state() == StepStatus.State.OPEN) {
          assertThat(later.documents().approved(id)).as("approved before %s", other.id()).isEmpty();
          later.take(other, outcome(other, List.of(), false));
        }
      }
      Optional<DocumentVersion> newest = later.documents().latest(id, Optional.empty());
      if (!newest.equals(played.documents().latest(id, Optional.empty()))) {
        assertThat(later.documents().approved(id)).as("after %s", step.id()).isNotEqualTo(newest);
      }
    } else if (PublicationRules.of(step)
        .flatMap(PublicationRules::document)
        .equals(Optional.of(id))) {
      assertThat(document.signOffs())
          .extracting(Step::id)
          .as("the sign-offs before %s", step.id())
          .allMatch(signOff -> played.status(signOff).isDone());
    }
  }

  /** Asserts that some case misses a limit when its step is left undone. */
  void miss(Step step, TimeLimit limit) {
    Set<String> endings = new TreeSet<>();
    List<Step> goals = new ArrayList<>(List.of(step));
    limit.shape().anchors().stream()
        .flatMap(DeadlineAnchor::parts)
        .forEach(
            anchor ->
                review.steps().stream().filter(other -> gives(other, anchor)).forEach(goals::add));
    // These come first, because a step that is overtaken may no longer be needed.
    Predicate<Step> startsLimit =
        other ->
            goals.stream()
                .skip(1)
                .anyMatch(goal -> goal.equals(other) || review.precedes(other.id(), goal.id()));
    // A limit may count from a step that only a rare series of outcomes reaches.
    for (int attempt = 0; attempt < 4 * MAX_CASES; attempt++) {
      PlayedReview played = refer(goals, limit.onlyWhen());
      giveRiseTo(goals, played);
      String refusal =
          play(played, goals, startsLimit, step.id(), state -> becomesLate(state, step, limit));
      if (becomesLate(played, step, limit)) {
        return;
      }
      endings.add(
          goals.stream().map(goal -> goal.id() + " " + played.status(goal.id()).state()).toList()
              + played.status(step.id()).due().stream()
                  .map(due -> due.rule().id() + " " + due.state())
                  .toList()
                  .toString()
              + refusal);
    }
    assertThat(isRuledOut(endings))
        .as("No case missed the deadline of %s: %s", step.id(), endings)
        .isTrue();
  }

  /** The way to a step may lead through a type of review that is only for other cases. */
  private static boolean isRuledOut(Set<String> refusals) {
    return refusals.stream().anyMatch(why -> why.contains("which is not for this case"));
  }

  private void giveRiseTo(List<Step> goals, PlayedReview played) {
    review.steps().stream()
        .filter(
            earlier ->
                goals.stream().anyMatch(goal -> review.from(earlier.id()).contains(goal.id())))

        // An unchanged result would use up a completed action that was added before it.
        .sorted(
            Comparator.comparing(
                earlier -> earlier.items().isFor(StepItems.ForEach.COMPLETED_ACTION)))
        .forEach(played::giveRiseTo);
  }

  private static boolean gives(Step step, DeadlineAnchor anchor) {
    return (anchor instanceof DeadlineAnchor.StepMet met && met.step().equals(step.id()))
        || (anchor instanceof DeadlineAnchor.StepPlanned planned
            && planned.step().equals(step.id()))
        || (anchor instanceof DeadlineAnchor.AnsweredDate date
            && step.questions().stream()
                .anyMatch(question -> question.field().id().equals(date.question())));
  }

  private static boolean becomesLate(PlayedReview played, Step step, TimeLimit limit) {
    PlayedReview later = played.copy();
    later.setDatesFor(step, limit);
    later.waitDays(1500);
    return later.status(step.id()).due().stream()
        .filter(due -> due.rule().id().equals(limit.rule().id()))
        .anyMatch(
            due ->
                Set.of(
                            StepDeadline.State.OVERDUE,
                            StepDeadline.State.MISSED,
                            StepDeadline.State.MET_LATE)
                        .contains(due.state())
                    // A target has a date, but is never shown as overdue.
                    || (due.target() && due.isOpen() && due.dueBefore().isPresent()));
  }

  /**
   * Takes open steps, except one, until none is left or a test passes. Returns the last refusal.
   */
  private String play(
      PlayedReview played,
      List<Step> goals,
      Predicate<Step> preferred,
      String except,
      Predicate<PlayedReview> stop) {
    String refusal = "";
    int refusals = 0;
    for (int act = 0; act < MAX_ACTS && refusals < MAX_REFUSALS && !stop.test(played); act++) {
      List<Step> open =
          played.status().steps().stream()
              .filter(
                  status ->
                      status.state() == StepStatus.State.OPEN
                          || status.state() == StepStatus.State.RETURNED)
              .map(StepStatus::step)
              .filter(step -> !step.id().equals(except))
              .toList();
      if (open.isEmpty()) {
        break;
      }
      List<Step> first = open.stream().filter(preferred).toList();
      // The preferred steps may all be waiting for one that is being put off.
      boolean stuck = refusals > MAX_REFUSALS / 2;
      Step step = any(first.isEmpty() || random.nextInt(4) == 0 || stuck ? open : first);
      List<String> reasons =
          take(played, step, outcome(step, refusals < 3 ? goals : List.of(), act < 10));
      refusals = reasons.isEmpty() ? 0 : refusals + 1;
      refusal = reasons.isEmpty() ? refusal : step.id() + reasons;
      played.waitDays(reasons.isEmpty() ? 1 : 22);
    }
    return refusal;
  }

  private String outcome(Step step, List<Step> goals, boolean mayGoBack) {
    List<String> all = StepGraph.outcomes(step).stream().map(Option::id).toList();
    List<String> useful =
        all.stream()
            .filter(id -> mayGoBack || StepGraph.repeatedAfter(step, id).isEmpty())
            .filter(
                id ->
                    goals.stream()
                        .allMatch(
                            goal ->
                                StepGraph.follows(review, goal, step, id)
                                    && (goal.guard().evenWhenClosed()
                                        || !step.effect(id).closes())))
            .toList();
    return all.isEmpty() ? "" : any(useful.isEmpty() ? all : useful);
  }

  /**
   * Refers a case, preferring facts under which the goals, and any review that they open, apply. A
   * review that always starts another is meant only for the cases that the other is for.
   */
  PlayedReview refer(List<Step> goals, Optional<Criterion> also) {
    List<Criterion> wanted =
        Stream.of(
                Stream.of(review.onlyWhen(), also),
                goals.stream().map(goal -> goal.guard().onlyWhen()),
                Stream.concat(goals.stream(), review.steps().stream().filter(this::isInEveryCase))
                    .map(
                        step ->
                            step.opens().flatMap(framework::pathway).flatMap(ReviewType::onlyWhen)))
            .flatMap(conditions -> conditions)
            .flatMap(Optional::stream)
            .toList();
    return Stream.generate(this::facts)
        .limit(60)
        .sorted(
            Comparator.comparingLong(
                facts ->
                    wanted.stream()
                        .filter(condition -> condition.evaluate(facts).answer() == Answer.NO)
                        .count()))
        .flatMap(facts -> PlayedReview.refer(framework, review, facts.values()).stream())
        .findFirst()
        .orElseThrow(() -> new AssertionError("No case can be referred"));
  }

  private boolean isInEveryCase(Step step) {
    return step.guard().onlyWhen().isEmpty() && StepBranches.in(review).of(step.id()).isEmpty();
  }

  private Facts facts() {
    Map<String, Value> facts = new HashMap<>();
    for (Field fact : framework.facts().values()) {
      switch (fact.kind()) {
        case YES_NO -> facts.put(fact.id(), new Value.YesNo(random.nextBoolean()));
        case CHOICE -> facts.put(fact.id(), new Value.Choice(any(fact.options()).id()));
        case NUMBER -> facts.put(fact.id(), new Value.Whole(1 + random.nextInt(2)));
        case TEXT -> facts.put(fact.id(), new Value.Text("Invented"));
        case MONEY -> facts.put(fact.id(), new Value.Money(100));
        case DAY, MOMENT ->
            facts.put(
                fact.id(),
                new Value.Moment(
                    new OnDate(
                        PlayedReview.BEFORE_REFERRAL.minusYears(
                            fact.meaning() == Meaning.SUBJECT_BIRTH
                                ? any(List.of(5, 17, 40))
                                : 0))));
        default -> {}
      }
    }
    return new Facts(facts);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
