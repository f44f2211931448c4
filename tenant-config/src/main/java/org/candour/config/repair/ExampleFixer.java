package org.candour.config.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;

/**
 * Fixes a whole group of failing examples from one choice by the user. It edits only the examples,
 * never the policy.
 */
public record ExampleFixer(Framework framework, String yaml) {
  private static final String EXAMPLES = "examples";
  private static final String PRESENT = ".present";
  private static final String THEN = ".then";
  private static final int MAX_PASSES = 4;

  /**
   * Accepts the actual outcomes: writes them into the group's examples as expectations and updates
   * their titles.
   */
  public String acceptOutcomes(FailingExampleGroup group) {
    String text = yaml;
    Set<String> ids = group.results().stream().map(ExampleResult::id).collect(Collectors.toSet());
    List<ExampleResult> failing = group.results();
    // A refusal hides other differences until it is expected, so repeat.
    for (int round = 0; round < MAX_PASSES && !failing.isEmpty(); round++) {
      YamlLayout layout = YamlLayout.of(text).orElseThrow();
      List<YamlEdit> edits = new ArrayList<>();
      failing.forEach(exampleResult -> edits.addAll(acceptOutcomes(layout, exampleResult)));
      if (edits.isEmpty()) {
        return text;
      }
      text = YamlEdits.below(EXAMPLES, text, edits);
      failing = DraftExampleRunner.of(framework, text).failingOf(ids);
    }
    return text;
  }

  private static List<YamlEdit> acceptOutcomes(YamlLayout layout, ExampleResult result) {
    if (!FailingExampleGroup.canBeAccepted(result)) {
      return List.of();
    }
    String at = result.location().path();
    boolean own = layout.has(at + THEN);
    String inherited = at.replaceFirst("\\.rows\\[\\d+]$", "") + THEN;
    PolicyNode before = layout.node(own ? at + THEN : inherited);
    PolicyNode then = before.orEmpty().copy();
    result.now().forEach((where, value) -> put(then, where, value));
    List<YamlEdit> edits =
        new ArrayList<>(
            own
                ? YamlEdits.between(before, then)
                : List.of(new YamlEdit.Add(at, Optional.of("then"), then)));
    ExampleTitles.edit(layout, result).ifPresent(edits::add);
    return edits;
  }

  private static void put(PolicyNode then, List<String> where, Object value) {
    if (where.equals(List.of("refused"))) {
      then.remove(then.keys()); // A refused action has no other outcomes.
      then.set("refused", value);
    } else if (where.size() == 1) {
      then.put(where.get(0), value);
    } else {
      then.open(where.get(0)).put(where.get(1), value);
    }
  }

  /** Returns whether any example in the group fails on a quorum rule. */
  public boolean hasQuorumFailure(FailingExampleGroup group) {
    return group.blockingRules().values().stream().anyMatch(this::includesQuorumRule);
  }

  private boolean includesQuorumRule(Set<String> rules) {
    return rules.stream()
        .anyMatch(
            rule ->
                framework.bodies().values().stream().anyMatch(body -> hasQuorumRule(body, rule)));
  }

  /**
   * Adds the missing attendees to inquorate meetings. Returns the text unchanged if no addition
   * would help.
   */
  public String addMissingAttendees(FailingExampleGroup group) {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    List<YamlEdit> edits = new ArrayList<>();
    Map<List<Object>, List<String>> known = new LinkedHashMap<>();
    Set<String> helped = new LinkedHashSet<>();
    group
        .blockingRules()
        .forEach(
            (action, rules) -> {
              PolicyNode present = layout.node(action + PRESENT);
              if (present.exists() && includesQuorumRule(rules)) {
                List<String> added =
                    known.computeIfAbsent(
                        List.of(present, rules),
                        cacheKey -> missing(layout, action, rules, present, helped));
                helped.addAll(added);
                added.forEach(person -> edits.add(add(present, person)));
              }
            });
    return YamlEdits.below(EXAMPLES, yaml, edits);
  }

  private static YamlEdit add(PolicyNode present, String person) {
    String at = present.path().text();
    if (present.isMapping()) {
      return new YamlEdit.Add(at, Optional.of(person), "in the room");
    }
    return present.isText()
        ? new YamlEdit.Put(at, List.of(present, person))
        : new YamlEdit.Add(at, Optional.empty(), person);
  }

  /** Finds the attendees to add: one person if that is enough, otherwise a minimal set. */
  private List<String> missing(
      YamlLayout layout, String action, Set<String> rules, PolicyNode present, Set<String> helped) {
    List<String> needed =
        new ArrayList<>(
            Stream.concat(helped.stream(), people(layout.value(action + ".meet"), rules))
                .distinct()
                .filter(person -> !attendees(present).contains(person))
                .toList());
    for (String person : needed) {
      if (!isStillInquorate(layout, action, rules, List.of(person))) {
        return List.of(person);
      }
    }
    if (isStillInquorate(layout, action, rules, needed)) {
      return List.of();
    }
    for (String person : List.copyOf(needed)) {
      List<String> fewer = new ArrayList<>(needed);
      fewer.remove(person);
      if (!isStillInquorate(layout, action, rules, fewer)) {
        needed.remove(person);
      }
    }
    return List.copyOf(needed);
  }

  private static List<String> attendees(PolicyNode present) {
    return present.isMapping() ? present.keys() : present.texts();
  }

  /**
   * Returns the example names of the seat holders of the body that meets, or of any body with one
   * of these quorum rules.
   */
  private Stream<String> people(Optional<Object> meets, Set<String> rules) {
    return framework.bodies().values().stream()
        .filter(
            body ->
                meets
                    .map(id -> id.equals(body.body().id()))
                    .orElseGet(() -> rules.stream().anyMatch(rule -> hasQuorumRule(body, rule))))
        .flatMap(
            body ->
                body.body().seats().stream()
                    .map(
                        seat ->
                            seat.posts().isEmpty()
                                ? body.body().id() + "/" + seat.id()
                                : postHolder(seat)));
  }

  private static String postHolder(Seat seat) {
    return seat.posts().get(0);
  }

  private static boolean hasQuorumRule(Constitution body, String rule) {
    return Stream.concat(
            body.quorumRule().stream(),
            body.business().values().stream().flatMap(kind -> kind.quorumRule().stream()))
        .anyMatch(candidate -> candidate.id().value().equals(rule));
  }

  /**
   * Returns whether the meeting is still inquorate with these people added. Runs only the affected
   * example.
   */
  private boolean isStillInquorate(
      YamlLayout layout, String action, Set<String> rules, List<String> added) {
    PolicyNode exampleChain = PolicyNode.empty();
    String id = ExampleRemoval.id(action);
    for (Optional<String> next = Optional.of(id);
        next.isPresent() && !exampleChain.has(next.get()); ) {
      PolicyNode example = layout.node("examples." + next.get()).orEmpty();
      exampleChain.put(next.get(), example);
      next = example.findText("from");
    }
    String alone =
        new YamlEdit.Put("examples", exampleChain)
            .applyTo("partnership: " + framework.partnership().value() + "\nexamples: {}\n");
    PolicyNode present = YamlLayout.of(alone).orElseThrow().node(action + PRESENT);
    String with =
        YamlEdits.apply(alone, added.stream().map(person -> add(present, person)).toList());
    return DraftExampleRunner.of(framework, with).failingOf(id).stream()
        .filter(result -> result.barred().filter(action::equals).isPresent())
        .anyMatch(result -> result.about().stream().anyMatch(rules::contains));
  }
}
