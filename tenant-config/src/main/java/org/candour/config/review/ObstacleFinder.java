package org.candour.config.review;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.edit.YamlLayout;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;

/**
 * Finds the new prerequisites and conditions on the statutory steps of one review type. Each is
 * reported on the first statutory step that it holds up, and not again on all that follow that one.
 * Waiting for a step that the draft adds is no obstacle, unless one of its outcomes leaves the
 * statutory step out.
 *
 * @param conditionChanged tests whether the step at a path has a different {@code when}
 * @param fromUpdate tests whether the step at a path is as Candour's own update gives it
 */
record ObstacleFinder(
    StatutorySteps statutory,
    ReviewType before,
    ReviewType after,
    Predicate<PolicyPath> conditionChanged,
    Predicate<PolicyPath> fromUpdate) {

  static List<Obstacle> in(DraftComparison comparison) {
    Framework base = comparison.oldFramework();
    Predicate<PolicyPath> conditionChanged =
        step ->
            !NationalRules.withoutWording(comparison.oldText().at(step.child("when")))
                .equals(NationalRules.withoutWording(comparison.text().at(step.child("when"))));
    Optional<YamlLayout> update = comparison.update();
    Predicate<PolicyPath> fromUpdate =
        step ->
            update
                .map(source -> NationalRules.withoutWording(source.node(step)))
                .filter(NationalRules.withoutWording(comparison.text().at(step))::equals)
                .isPresent();
    StatutorySteps statutory = new StatutorySteps(base);
    List<Obstacle> found = new ArrayList<>();
    for (ReviewType old : base.pathways()) {
      comparison
          .framework()
          .pathway(old.id())
          .map(now -> new ObstacleFinder(statutory, old, now, conditionChanged, fromUpdate))
          .ifPresent(finder -> found.addAll(finder.all()));
    }
    return found;
  }

  private List<Obstacle> all() {
    List<Obstacle> found = new ArrayList<>();
    for (Step step : after.steps()) {
      Optional<String> rule = ruleOf(step).map(national -> national.id().value());
      if (rule.isPresent()) {
        PolicyPath at = PolicyPath.ofStep(after, step.id());
        delays(step).forEach(how -> found.add(new Obstacle(rule.get(), at, how, false)));
        lostBranch(step).ifPresent(how -> found.add(new Obstacle(rule.get(), at, how, false)));
        endings(step).forEach(how -> found.add(new Obstacle(rule.get(), at, how, true)));
      }
    }
    return found;
  }

  private Optional<Rule> ruleOf(Step step) {
    return before.step(step.id()).flatMap(statutory::ruleOf);
  }

  /** Examines a statutory step, then the local steps that it already waited for. */
  private List<String> delays(Step target) {
    List<String> found = new ArrayList<>();
    Set<String> seen = new HashSet<>(Set.of(target.id()));
    Deque<Step> open = new ArrayDeque<>(List.of(target));
    while (!open.isEmpty()) {
      Step step = open.remove();
      Step old = before.step(step.id()).orElseThrow();
      String through =
          step.id().equals(target.id()) ? "" : "depends on " + quoted(step.id()) + ", which ";
      Stream.of(prerequisites(target, step), bypasses(step), conditions(old, step).stream())
          .flatMap(ways -> ways)
          .forEach(how -> found.add(through + how));
      StepGraph.links(step).stream()
          .map(After::step)
          .filter(id -> before.precedes(id, target.id()) && seen.add(id))
          .flatMap(id -> after.step(id).stream())
          .filter(earlier -> ruleOf(earlier).isEmpty())
          .forEach(open::add);
    }
    return found;
  }

  private Stream<String> prerequisites(Step target, Step step) {
    return needs(step).stream()
        .filter(any -> any.stream().noneMatch(this::isNew))
        .filter(
            any ->
                !waitedFor(target.id(), any, new HashMap<>())
                    && !waitedFor(step.id(), any, new HashMap<>()))
        .map(any -> "now waits for " + Sentence.or(any.stream().map(this::quoted).toList()));
  }

  private boolean isNew(String step) {
    return before.step(step).isEmpty();
  }

  /**
   * Finds the outcomes of new steps after which a step is never asked for. A refused approval and
   * an outcome that goes back only delay it.
   */
  private Stream<String> bypasses(Step step) {
    return after.steps().stream()
        .filter(gate -> isNew(gate.id()) && !(gate instanceof Step.Endorsement))
        .filter(gate -> leadsTo(gate.id(), step))
        .flatMap(
            gate ->
                StepGraph.outcomeIds(gate).stream()
                    .filter(outcome -> gate.effect(outcome).reopens().isEmpty())
                    .filter(outcome -> !StepGraph.follows(after, step, gate, outcome))
                    .map(
                        outcome ->
                            "does not follow “" + UnreachableSteps.label(gate, outcome) + "”"));
  }

  /** Whether a step waits for a new one that is this earlier step, or follows it. */
  private boolean leadsTo(String earlier, Step step) {
    return StepGraph.links(step).stream()
        .map(After::step)
        .anyMatch(id -> isNew(id) && (id.equals(earlier) || after.precedes(earlier, id)));
  }

  /** Returns what a step waits for. Any one step in an inner list satisfies that list. */
  private static List<List<String>> needs(Step step) {
    return Stream.concat(
            StepGraph.neededLinks(step).map(link -> List.of(link.step())),
            Stream.of(step.guard().either().stream().map(After::step).toList()))
        .filter(any -> !any.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns whether, in the base version, a step could not start before one of these was done. */
  private boolean waitedFor(String step, List<String> any, Map<String, Boolean> known) {
    Boolean result = known.putIfAbsent(step, false);
    if (result == null) {
      result =
          before.step(step).map(ObstacleFinder::needs).orElse(List.of()).stream()
              .anyMatch(
                  need ->
                      need.stream().allMatch(id -> any.contains(id) || waitedFor(id, any, known)));
      known.put(step, result);
    }
    return result;
  }

  private List<String> conditions(Step old, Step now) {
    List<String> found = new ArrayList<>();
    // The condition of a step under a national rule is compared with the rest of that rule.
    boolean compared = statutory.isRequiredNationally(old);
    if (!compared
        && now.guard().onlyWhen().isPresent()
        && conditionChanged.test(PolicyPath.ofStep(after, now.id()))) {
      found.add("now applies to different cases");
    }
    if (!old.guard().separations().containsAll(now.guard().separations())) {
      found.add("now excludes those who took an earlier step");
    }
    if (LimitComparison.addsWait(old.limits(), now.limits())) {
      found.add("now has a new restriction on when it can be done");
    }
    for (Step first : after.aheadOf(now.id())) {
      List<TimeLimit> had = before.step(first.id()).map(Step::limits).orElse(List.of());
      if (ruleOf(first).isEmpty() && LimitComparison.addsLeadTime(had, first.limits(), now.id())) {
        found.add("now waits for a set time after " + quoted(first.id()));
      }
    }
    return found;
  }

  /** A step with only a national deadline is not among those whose order is otherwise compared. */
  private Optional<String> lostBranch(Step step) {
    return before
        .step(step.id())
        .filter(old -> !statutory.isRequiredNationally(old))
        .flatMap(old -> NationalRules.lostBranch(before, old, after, step));
  }

  /** Finds the new outcomes of local steps that end the review before a step is done. */
  private List<String> endings(Step target) {
    List<String> found = new ArrayList<>();
    for (Step closer : after.steps()) {
      for (String outcome : StepGraph.outcomeIds(closer)) {
        if (isNewEnding(closer, outcome)
            && drops(closer, outcome, target)
            && after.steps().stream()
                .noneMatch(
                    earlier ->
                        after.precedes(earlier.id(), target.id())
                            && drops(closer, outcome, earlier))) {
          found.add(
              "is dropped if "
                  + quoted(closer.id())
                  + " ends the review first with “"
                  + UnreachableSteps.label(closer, outcome)
                  + "”");
        }
      }
    }
    return found;
  }

  private boolean isNewEnding(Step closer, String outcome) {
    return closer.effect(outcome).closes()
        && ruleOf(closer).isEmpty()
        && before.step(closer.id()).filter(old -> old.effect(outcome).closes()).isEmpty()
        && !fromUpdate.test(PolicyPath.ofStep(after, closer.id()));
  }

  private boolean drops(Step closer, String outcome, Step step) {
    boolean settledFirst =
        after.precedes(step.id(), closer.id())
            || step.guard()
                .neededUntil()
                .filter(decision -> after.from(decision).contains(closer.id()))
                .isPresent();
    // A step that an existing decision's new outcome does not lead to is on another of its
    // branches.
    boolean affected =
        before.step(closer.id()).isEmpty() || StepGraph.follows(after, step, closer, outcome);
    // A notice that a case duty gives is still owed after the review has ended.
    return ruleOf(step).isPresent()
        && step.sameAs().isEmpty()
        && !step.guard().evenWhenClosed()
        && !settledFirst
        && affected
        && shareBranch(closer, step);
  }

  private boolean shareBranch(Step first, Step second) {
    return after.steps().stream()
        .filter(gate -> !StepGraph.outcomeIds(gate).isEmpty())
        .allMatch(
            gate ->
                StepGraph.outcomeIds(gate).stream()
                    .anyMatch(
                        outcome ->
                            StepGraph.follows(after, first, gate, outcome)
                                && StepGraph.follows(after, second, gate, outcome)));
  }

  private String quoted(String step) {
    return "“" + after.step(step).map(Step::name).orElse(step) + "”";
  }
}
