package org.candour.config.builder;

import static org.candour.config.builder.StepOrder.AFTER;
import static org.candour.config.builder.StepOrder.AFTER_ONE_OF;
import static org.candour.config.builder.StepOrder.stepOf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.pathway.StepGuard.After;

/**
 * Changes what the other steps wait for when one is added or removed.
 *
 * <p>A step with several prerequisites applies if any of their branches is taken, so a new link
 * could make it apply after other outcomes. Each change therefore ends by naming the outcomes that
 * a step would otherwise lose.
 */
final class StepRelinker {
  private final PolicyNode steps;
  private final StepOrder order;
  private final StepOrder original;

  StepRelinker(PolicyNode steps) {
    this.steps = steps;
    this.order = new StepOrder(steps);
    this.original = new StepOrder(steps.copy());
  }

  /** Makes steps wait for a new one, in place of the links that it has taken over. */
  void insert(String added, List<String> later) {
    // An approval lapses with its decision, so it cannot stand in for other links.
    List<After> takenOver =
        steps.get(added).has("on") ? List.of() : StepOrder.parse(order.needed(added));
    for (String id : later) {
      List<After> kept = new ArrayList<>(StepOrder.parse(StepOrder.links(steps.get(id), AFTER)));
      if (kept.removeAll(takenOver)) {
        kept.add(new After(added, Set.of()));
        StepOrder.setLinks(steps.get(id), AFTER, PathwayGraph.linkCodes(kept));
      } else {
        waitAlso(id, added);
      }
    }
    keepBranches();
  }

  /**
   * Makes whatever follows a decision also wait for an approval of it, except other responses to
   * it.
   */
  void holdFor(String approval) {
    String decision = steps.get(approval).text("on");
    Set<String> earlier = order.leadingTo(approval);
    Set<String> notHeld =
        steps.keys().stream()
            .filter(id -> !id.equals(approval))
            .filter(
                id ->
                    id.equals(decision)
                        || steps.get(id).text("on").equals(decision)
                        || (earlier.contains(id) && order.leadingTo(id).contains(decision)))
            .collect(Collectors.toSet());
    for (String id : earliestFirst()) {
      boolean follows =
          Stream.concat(order.needed(id).stream(), order.alternatives(id).stream())
              .map(StepOrder::stepOf)
              .anyMatch(notHeld::contains);
      if (!follows
          || id.equals(approval)
          || notHeld.contains(id)
          || alwaysWaits(id, approval)
          || order.excludes(id, approval)) {
        continue;
      }
      List<String> alternatives = new ArrayList<>(order.alternatives(id));
      if (order.branchesOf(approval).equals(order.branchesOf(decision))
          && Collections.replaceAll(alternatives, decision, approval)) {
        StepOrder.setLinks(steps.get(id), AFTER_ONE_OF, alternatives);
      }
      if (Stream.concat(order.needed(id).stream(), alternatives.stream())
          .map(StepOrder::stepOf)
          .anyMatch(notHeld::contains)) {
        waitAlso(id, approval);
      }
    }
    keepBranches();
  }

  /**
   * Keeps the other steps under their outcomes after an approval has been given different ones. If
   * it has gained any, their steps now wait for it.
   */
  void keepOthersInPlace(String approval) {
    for (String id : earliestFirst()) {
      if (!id.equals(approval) && hasChangedBranch(id)) {
        if (!appliesWhenever(id, id)) {
          List<String> links = new ArrayList<>(StepOrder.links(steps.get(id), AFTER));
          links.add(0, steps.get(approval).text("on"));
          StepOrder.setLinks(steps.get(id), AFTER, links);
        }
        keepBranch(id, List.of());
      }
      if (order.excludes(id, approval)) {
        order.stopWaiting(id, approval::equals);
      }
    }
    if (appliesWhenever(approval, approval)) {
      new StepRelinker(steps).holdFor(approval);
    }
  }

  /** Returns whether a step now applies after other outcomes than it did. */
  boolean hasChangedBranch(String id) {
    return !order.branchesOf(id).equals(original.branchesOf(id));
  }

  /** A prerequisite on a narrower branch holds a step up only in some cases. */
  private boolean alwaysWaits(String id, String earlier) {
    return order.needed(id).stream()
        .map(StepOrder::stepOf)
        .anyMatch(
            link ->
                link.equals(earlier)
                    || (order.awaitedBy(link).contains(earlier) && appliesWhenever(link, id)));
  }

  /** Makes the steps that wait for one step wait for its prerequisites, and returns their ids. */
  List<String> bypass(String removed) {
    List<String> changed = new ArrayList<>();
    for (String id : steps.keys()) {
      if (!id.equals(removed)) {
        boolean asAlternative = bypassAlternative(id, removed);
        if (bypassNeeded(id, removed) || asAlternative) {
          changed.add(id);
        }
      }
    }
    keepBranches(removed);
    return changed;
  }

  private boolean bypassNeeded(String id, String removed) {
    List<String> links = new ArrayList<>(StepOrder.links(steps.get(id), AFTER));
    if (!links.removeIf(link -> stepOf(link).equals(removed))) {
      return false;
    }
    boolean sameBranch = links.isEmpty() || appliesWhenever(removed, id);
    Set<String> narrowed =
        links.stream()
            .filter(link -> !link.equals(stepOf(link)))
            .map(StepOrder::stepOf)
            .collect(Collectors.toSet());
    inherited(id, removed).stream()
        .filter(link -> !narrowed.contains(stepOf(link)))
        .map(link -> sameBranch ? link : stepOf(link))
        .forEach(links::add);
    if (sameBranch && !steps.get(id).has(AFTER_ONE_OF)) {
      StepOrder.setLinks(steps.get(id), AFTER_ONE_OF, order.alternatives(removed));
    }
    StepOrder.setLinks(steps.get(id), AFTER, links);
    return true;
  }

  /**
   * The removed step needed all its prerequisites, so only one of them can become an alternative.
   */
  private boolean bypassAlternative(String id, String removed) {
    List<String> links = new ArrayList<>(order.alternatives(id));
    if (!links.removeIf(link -> stepOf(link).equals(removed))) {
      return false;
    }
    List<After> inherited = new ArrayList<>(StepOrder.parse(inherited(id, removed)));
    inherited.sort(
        Comparator.comparing((After link) -> link.outcomes().isEmpty())
            .thenComparingInt(link -> -order.leadingTo(link.step()).size()));
    if (!order.alternatives(removed).isEmpty()) {
      links.addAll(order.alternatives(removed));
    } else if (inherited.isEmpty()) {
      links.clear(); // That way now starts with the referral.
    } else {
      After nearest = inherited.remove(0);
      links.addAll(PathwayGraph.linkCodes(List.of(nearest)));
      inherited.removeIf(link -> order.awaitedBy(nearest.step()).contains(link.step()));
    }
    // Among alternatives, "any outcome" includes the particular ones.
    StepOrder.setLinks(
        steps.get(id),
        AFTER_ONE_OF,
        links.stream().map(link -> links.contains(stepOf(link)) ? stepOf(link) : link).toList());
    inherited.forEach(link -> waitAlso(id, link.step()));
    return true;
  }

  private List<String> inherited(String id, String removed) {
    Stream<String> answered =
        StepOrder.links(steps.get(removed), "only who answered").stream().map(StepOrder::stepOf);
    return Stream.concat(order.needed(removed).stream(), answered)
        .distinct()
        .filter(link -> !stepOf(link).equals(id))
        .toList();
  }

  /**
   * Adds a prerequisite. A step lapses with its only one, so a step that applies in other cases too
   * also gets a link to where the ways parted.
   */
  private void waitAlso(String id, String earlier) {
    List<String> links = new ArrayList<>(StepOrder.links(steps.get(id), AFTER));
    boolean mayLapse =
        !appliesWhenever(earlier, id) || steps.get(steps.get(earlier).text("on")).has("when");
    if (links.isEmpty() && mayLapse) {
      Set<String> before = order.leadingTo(id);
      Stream.concat(order.leadingTo(earlier).stream().filter(before::contains), before.stream())
          .filter(shared -> appliesWhenever(shared, id))
          .findFirst()
          .ifPresent(links::add);
    }
    links.add(earlier);
    StepOrder.setLinks(steps.get(id), AFTER, links);
  }

  /** Returns whether one step is on every branch that another was on. */
  boolean appliesWhenever(String step, String other) {
    Map<String, Set<String>> taken = original.branchesOf(other);
    return order.branchesOf(step).entrySet().stream().allMatch(needed -> isWithin(taken, needed));
  }

  private static boolean isWithin(
      Map<String, Set<String>> branches, Map.Entry<String, Set<String>> branch) {
    Set<String> outcomes = branches.get(branch.getKey());
    return outcomes != null && branch.getValue().containsAll(outcomes);
  }

  private void keepBranches(String... removed) {
    for (String id : earliestFirst()) {
      if (!steps.get(id).equals(original.steps().get(id))) {
        keepBranch(id, List.of(removed));
      }
    }
  }

  private void keepBranch(String id, List<String> removed) {
    List<String> ids = earliestFirst();
    List<Map.Entry<String, Set<String>>> innermostFirst =
        original.branchesOf(id).entrySet().stream()
            .filter(branch -> !removed.contains(branch.getKey()))
            .sorted(Comparator.comparingInt(branch -> -ids.indexOf(branch.getKey())))
            .toList();
    for (Map.Entry<String, Set<String>> branch : innermostFirst) {
      if (!isWithin(order.branchesOf(id), branch)) {
        List<String> links =
            new ArrayList<>(
                PathwayGraph.linkCodes(List.of(new After(branch.getKey(), branch.getValue()))));
        StepOrder.links(steps.get(id), AFTER).stream()
            .filter(link -> !stepOf(link).equals(branch.getKey()))
            .forEach(links::add);
        StepOrder.setLinks(steps.get(id), AFTER, links);
      }
    }
  }

  private List<String> earliestFirst() {
    return steps.keys().stream()
        .sorted(Comparator.comparingInt(id -> order.leadingTo(id).size()))
        .toList();
  }
}
