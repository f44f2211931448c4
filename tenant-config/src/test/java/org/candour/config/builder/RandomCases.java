package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.example.PlayedReview;
import org.candour.config.lint.UnreachableSteps;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/** Test fixture: plays cases of one review type with random facts, outcomes and order of work. */
record RandomCases(Random random, Framework framework, ReviewType review) {
  private static final int MAX_ACTS = 250;
  private static final int MAX_REFUSALS = 25;
  private static final int MAX_CASES = 12;

  /** Plays a case to its end, through a step if it can, and shows each state to an observer. */
  void finish(String through, java.util.function.Consumer<PlayedReview> observer) {
    List<Step> goals = review.step(through).stream().toList();
    PlayedReview played = refer(goals, Optional.empty());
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
    for (int attempt = 0; attempt < MAX_CASES; attempt++) {
      PlayedReview played = refer(goals, limit.onlyWhen());
      review.steps().stream()
          .filter(
              earlier ->
                  goals.stream().anyMatch(goal -> review.from(earlier.id()).contains(goal.id())))

          // An unchanged result would use up a completed action that was added before it.
          .sorted(
              Comparator.comparing(
                  earlier -> earlier.items().isFor(StepItems.ForEach.COMPLETED_ACTION)))
          .forEach(played::giveRiseTo);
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
    throw new AssertionError("No case missed the deadline of " + step.id() + ": " + endings);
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
      Step step = any(first.isEmpty() || random.nextInt(4) == 0 ? open : first);
      List<String> reasons =
          played.take(step, outcome(step, refusals < 3 ? goals : List.of(), act < 10));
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
                                UnreachableSteps.follows(review, goal, step, id)
                                    && (goal.guard().evenWhenClosed()
                                        || !step.effect(id).closes())))
            .toList();
    return all.isEmpty() ? "" : any(useful.isEmpty() ? all : useful);
  }

  /** Refers a case, preferring facts under which the goals apply. */
  PlayedReview refer(List<Step> goals, Optional<Criterion> also) {
    List<Criterion> wanted =
        Stream.concat(
                Stream.of(review.onlyWhen(), also),
                goals.stream().map(goal -> goal.guard().onlyWhen()))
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
