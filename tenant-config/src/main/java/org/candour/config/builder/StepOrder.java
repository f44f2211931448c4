package org.candour.config.builder;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;

/**
 * The order of the steps in a review type. A link is written as a step id, or as {@code
 * step=outcome} if that outcome is needed.
 */
record StepOrder(PolicyNode steps) {
  static final String AFTER = "after";
  static final String AFTER_ONE_OF = "after one of";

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
    return awaitedBy(id).contains(id);
  }

  /** Returns the steps that one waits for, directly or through others. */
  private Set<String> awaitedBy(String id) {
    Set<String> seen = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(List.of(id));
    while (!next.isEmpty()) {
      PolicyNode step = steps.get(next.remove());
      Stream.concat(links(step, AFTER).stream(), step.texts("on").stream())
          .map(StepOrder::stepOf)
          .filter(seen::add)
          .forEach(next::add);
    }
    return seen;
  }

  /** Makes whatever follows a decision, or one of its outcomes, also wait for an approval of it. */
  void holdFor(String approval) {
    String decision = steps.get(approval).text("on");
    Set<String> earlier = awaitedBy(approval);
    for (String id : steps.keys()) {
      List<String> links = new ArrayList<>(links(steps.get(id), AFTER));
      boolean follows = links.stream().map(StepOrder::stepOf).anyMatch(decision::equals);
      if (follows
          && !id.equals(approval)
          && !earlier.contains(id)
          && !awaitedBy(id).contains(approval)) {
        links.add(approval);
        setLinks(steps.get(id), AFTER, links);
      }
    }
  }

  /** Returns the first step that is written below all of these and itself waits for something. */
  Optional<String> firstBelow(List<String> links) {
    List<String> ids = steps.keys();
    int last = links.stream().mapToInt(link -> ids.indexOf(stepOf(link))).max().orElse(-1);
    return ids.stream().skip(last + 1L).filter(id -> steps.get(id).has(AFTER)).findFirst();
  }

  /** Makes a step wait for a new one, in place of the links that the new step has taken over. */
  void insertBefore(String later, String added) {
    List<String> takenOver = links(steps.get(added), AFTER);
    List<String> own = links(steps.get(later), AFTER);
    List<String> links = new ArrayList<>(own);
    links.removeIf(
        link ->
            takenOver.contains(link)
                && Set.copyOf(outcomesOf(stepOf(link), own))
                    .equals(Set.copyOf(outcomesOf(stepOf(link), takenOver))));
    links.add(added);
    setLinks(steps.get(later), AFTER, links);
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

  /** Makes the steps that wait for one step wait for its prerequisites, and returns their ids. */
  List<String> bypass(String removed) {
    PolicyNode step = steps.get(removed);
    List<String> inherited = new ArrayList<>(links(step, AFTER));
    inherited.addAll(step.texts("on"));
    List<String> alternatives = links(step, AFTER_ONE_OF);
    List<String> changed = new ArrayList<>();
    for (String id : steps.keys()) {
      PolicyNode later = steps.get(id);
      for (String key : List.of(AFTER, AFTER_ONE_OF)) {
        List<String> links = new ArrayList<>(links(later, key));
        if (!id.equals(removed) && links.removeIf(link -> stepOf(link).equals(removed))) {
          inherited.stream().filter(link -> !stepOf(link).equals(id)).forEach(links::add);
          if (key.equals(AFTER_ONE_OF)) {
            links.addAll(alternatives);
          } else if (!later.has(AFTER_ONE_OF)) {
            setLinks(later, AFTER_ONE_OF, alternatives);
          }
          setLinks(later, key, links);
          changed.add(id);
        }
      }
    }
    return changed.stream().distinct().toList();
  }
}
