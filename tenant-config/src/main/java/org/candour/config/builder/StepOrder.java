package org.candour.config.builder;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.StepBranches;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TaskNames;

/**
 * The order of the steps in a review type. A link is written as a step id, or as {@code
 * step=outcome} if that outcome is needed.
 */
record StepOrder(PolicyNode steps) {
  static final String AFTER = "after";
  static final String AFTER_ONE_OF = "after one of";

  /** Returns a copy of a policy's steps in the order of the diagram, for a form to offer. */
  static StepOrder asDrawn(EditablePolicy policy, PolicyPath stepsPath) {
    PolicyNode steps = PolicyNode.empty();
    policy.lexicon().asDrawn(policy.at(stepsPath)).forEach(step -> steps.put(step.key(), step));
    return new StepOrder(steps);
  }

  /** Returns the links under one of a step's keys. */
  static List<String> links(PolicyNode step, String key) {
    List<String> links = new ArrayList<>();
    for (PolicyNode item : step.items(key)) {
      if (item.isText()) {
        links.add(item.text());
      }
      for (String id : item.keys()) {
        item.texts(id).forEach(outcome -> links.add(id + "=" + outcome));
      }
    }
    return links;
  }

  /** Writes links under one of a step's keys. Particular outcomes override "any outcome". */
  static void setLinks(PolicyNode step, String key, Collection<String> links) {
    List<Object> items = new ArrayList<>();
    for (String id : links.stream().map(StepOrder::stepOf).distinct().toList()) {
      List<String> outcomes = outcomesOf(id, links);
      items.add(outcomes.isEmpty() ? id : Map.of(id, outcomes));
    }
    step.set(key, items);
  }

  static String stepOf(String link) {
    return link.split("=", -1)[0];
  }

  private static List<String> outcomesOf(String id, Collection<String> links) {
    return links.stream()
        .filter(link -> link.startsWith(id + "="))
        .map(link -> link.substring(id.length() + 1))
        .distinct()
        .toList();
  }

  /** Returns the name by which the diagram shows a step. */
  String name(String id) {
    return steps.get(id).has("task") ? steps.get(id).text("task") : SectionNames.nameOf(steps, id);
  }

  /** Names a step, so that task lists show the author's words and do not guess an instruction. */
  static PolicyNode setName(PolicyNode step, String key, String name) {
    if (step.has("task")) {
      return step.set("task", name);
    }
    return step.set(key, name).set("task", TaskNames.of(name).equals(name) ? "" : name);
  }

  String quoted(String id) {
    return "“" + name(id) + "”";
  }

  /** Sets which outcomes a step follows, wherever it already waits for an earlier one. */
  void follow(String id, String earlier, List<String> outcomes) {
    for (String key : List.of(AFTER, AFTER_ONE_OF)) {
      List<String> links = links(steps.get(id), key);
      if (links.stream().map(StepOrder::stepOf).anyMatch(earlier::equals)) {
        links.replaceAll(link -> stepOf(link).equals(earlier) ? earlier : link);
        outcomes.forEach(outcome -> links.add(earlier + "=" + outcome));
        setLinks(steps.get(id), key, links);
      }
    }
  }

  /** Returns the outcomes of an earlier step that a step needs; empty if any will do. */
  Set<String> outcomesBefore(String id, String earlier) {
    return branchesOf(id).getOrDefault(earlier, Set.of());
  }

  /** Makes an approval apply after every outcome, so it waits for no step under just some. */
  void followEveryOutcome(String approval, String decision) {
    stopWaiting(approval, id -> id.equals(decision) || !outcomesBefore(id, decision).isEmpty());
  }

  void stopWaiting(String id, Predicate<String> earlier) {
    List<String> links = new ArrayList<>(links(steps.get(id), AFTER));
    if (links.removeIf(link -> earlier.test(stepOf(link)))) {
      setLinks(steps.get(id), AFTER, links);
    }
  }

  /** Returns whether two steps need different outcomes of one step, so that no case has both. */
  boolean excludes(String id, String other) {
    Map<String, Set<String>> own = branchesOf(id);
    return branchesOf(other).entrySet().stream()
        .anyMatch(
            branch ->
                Collections.disjoint(
                    branch.getValue(), own.getOrDefault(branch.getKey(), branch.getValue())));
  }

  /** Makes a step wait for an earlier one, unless it always does or no case has both. */
  void require(String id, String earlier) {
    if (!awaitedBy(id).contains(earlier) && !excludes(id, earlier)) {
      List<String> links = links(steps.get(id), AFTER);
      links.add(earlier);
      setLinks(steps.get(id), AFTER, links);
    }
  }

  void takeStageFromAbove(String id) {
    leadingTo(id).stream()
        .flatMap(above -> steps.get(above).findText("stage").stream())
        .findFirst()
        .ifPresent(stage -> steps.get(id).set("stage", stage));
  }

  /** Returns every step except one. */
  List<PolicyFormOption> stepsExcept(String except) {
    return steps.keys().stream()
        .filter(id -> !id.equals(except))
        .map(id -> new PolicyFormOption(id, name(id), "Steps"))
        .toList();
  }

  /** Returns every link that a step could have. */
  List<PolicyFormOption> linksFor(String step) {
    List<PolicyFormOption> options = new ArrayList<>();
    for (PolicyFormOption other : stepsExcept(step)) {
      PolicyNode outcomes = outcomes(other.value());
      options.addAll(
          PolicyFormOption.listOf(
              other.value(), other.label() + (outcomes.keys().isEmpty() ? "" : ": any outcome")));
      outcomes
          .keys()
          .forEach(
              id ->
                  options.addAll(
                      PolicyFormOption.listOf(
                          other.value() + "=" + id,
                          other.label() + ": " + SectionNames.nameOf(outcomes, id))));
    }
    return options;
  }

  private PolicyNode outcomes(String id) {
    PolicyNode step = steps.get(id);
    return step.get(
        Stream.of("options", "outcomes").filter(step::has).findFirst().orElse("answers"));
  }

  /** Returns whether a step waits for itself, directly or through other steps. */
  boolean isInCycle(String id) {
    return leadingTo(id).contains(id);
  }

  /** Returns the links that a step needs, including the decision that it responds to. */
  List<String> needed(String id) {
    return Stream.concat(links(steps.get(id), AFTER).stream(), steps.get(id).texts("on").stream())
        .toList();
  }

  List<String> alternatives(String id) {
    return links(steps.get(id), AFTER_ONE_OF);
  }

  /** Returns the steps that one always waits for, directly or through others, nearest first. */
  Set<String> awaitedBy(String id) {
    return reachedFrom(id, step -> needed(step).stream());
  }

  /** Returns the steps that can lead to one, nearest first. */
  Set<String> leadingTo(String id) {
    return reachedFrom(
        id,
        step ->
            Stream.of(needed(step), alternatives(step), links(steps.get(step), "only who answered"))
                .flatMap(List::stream));
  }

  private static Set<String> reachedFrom(String id, Function<String, Stream<String>> links) {
    Set<String> seen = new LinkedHashSet<>();
    Deque<String> next = new ArrayDeque<>(List.of(id));
    while (!next.isEmpty()) {
      links.apply(next.remove()).map(StepOrder::stepOf).filter(seen::add).forEach(next::add);
    }
    return seen;
  }

  /** Returns the outcomes that earlier steps must have had for a step to apply, by step id. */
  Map<String, Set<String>> branchesOf(String id) {
    return new StepBranches(
            step -> parse(links(steps.get(step), AFTER)),
            step -> parse(alternatives(step)),
            step -> steps.get(step).findText("on"))
        .of(id);
  }

  static List<After> parse(List<String> links) {
    return links.stream()
        .map(StepOrder::stepOf)
        .distinct()
        .map(id -> new After(id, Set.copyOf(outcomesOf(id, links))))
        .toList();
  }

  /** Returns the first step that is written below all of these and itself waits for something. */
  Optional<String> firstBelow(List<String> links) {
    List<String> ids = steps.keys();
    int last = links.stream().mapToInt(link -> ids.indexOf(stepOf(link))).max().orElse(-1);
    return ids.stream().skip(last + 1L).filter(id -> steps.get(id).has(AFTER)).findFirst();
  }

  /**
   * Returns whether a step that has these links follows the end of the review directly, or through
   * a step that is itself done after the end.
   */
  boolean followsClosure(List<String> links) {
    return links.stream()
        .anyMatch(
            link -> {
              String id = stepOf(link);
              List<String> named = outcomesOf(id, links);
              PolicyNode outcomes = outcomes(id);
              return steps.get(id).text("even when closed").equals("yes")
                  || (named.isEmpty() ? outcomes.keys() : named)
                      .stream()
                          .anyMatch(outcome -> outcomes.get(outcome).text("closes").equals("yes"));
            });
  }
}
