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
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.ReferenceOptions;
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
    Object before = layout.value(own ? at + THEN : inherited).orElse(Map.of());
    Map<String, Object> then = new LinkedHashMap<>();
    ReferenceOptions.keys(Map.of(THEN, before), THEN)
        .forEach((key, value) -> then.put((String) key, value));
    result.now().forEach((where, value) -> put(then, where, value));
    List<YamlEdit> edits =
        new ArrayList<>(
            own
                ? YamlEdits.between(at + THEN, before, then)
                : List.of(new YamlEdit.Add(at, Optional.of("then"), then)));
    ExampleTitles.edit(layout, result).ifPresent(edits::add);
    return edits;
  }

  private static void put(Map<String, Object> then, List<String> where, Object value) {
    if (where.equals(List.of("refused"))) {
      then.clear(); // A refused action has no other outcomes.
      if (value instanceof List<?> rules && !rules.isEmpty()) {
        then.put("refused", rules);
      }
    } else if (where.size() == 1) {
      then.put(where.get(0), value);
    } else {
      Map<String, Object> below = new LinkedHashMap<>();
      ReferenceOptions.keys(then, where.get(0)).forEach((key, old) -> below.put((String) key, old));
      below.put(where.get(1), value);
      then.put(where.get(0), below);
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
            (deed, rules) -> {
              Optional<Object> present = layout.value(deed + PRESENT);
              if (present.isPresent() && includesQuorumRule(rules)) {
                List<String> who =
                    known.computeIfAbsent(
                        List.of(present.get(), rules),
                        cacheKey -> missing(layout, deed, rules, present.get(), helped));
                helped.addAll(who);
                who.forEach(person -> edits.add(add(deed + PRESENT, present.get(), person)));
              }
            });
    return YamlEdits.below(EXAMPLES, yaml, edits);
  }

  private static YamlEdit add(String at, Object present, String who) {
    return present instanceof Map<?, ?>
        ? new YamlEdit.Add(at, Optional.of(who), "in the room")
        : present instanceof List<?>
            ? new YamlEdit.Add(at, Optional.empty(), who)
            : new YamlEdit.Put(at, List.of(present, who));
  }

  /** Finds the attendees to add: one person if that is enough, otherwise a minimal set. */
  private List<String> missing(
      YamlLayout layout, String deed, Set<String> rules, Object present, Set<String> helped) {
    List<String> needed =
        new ArrayList<>(
            Stream.concat(helped.stream(), people(layout.value(deed + ".meet"), rules))
                .distinct()
                .filter(who -> !attendees(present).contains(who))
                .toList());
    for (String who : needed) {
      if (!isStillInquorate(layout, deed, rules, List.of(who))) {
        return List.of(who);
      }
    }
    if (isStillInquorate(layout, deed, rules, needed)) {
      return List.of();
    }
    for (String who : List.copyOf(needed)) {
      List<String> fewer = new ArrayList<>(needed);
      fewer.remove(who);
      if (!isStillInquorate(layout, deed, rules, fewer)) {
        needed.remove(who);
      }
    }
    return List.copyOf(needed);
  }

  private static List<String> attendees(Object present) {
    return present instanceof Map<?, ?> map
        ? map.keySet().stream().map(Object::toString).toList()
        : present instanceof List<?> items
            ? items.stream().map(Object::toString).toList()
            : List.of(present.toString());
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
        .anyMatch(otherRule -> otherRule.id().value().equals(rule));
  }

  /**
   * Returns whether the meeting is still inquorate with these people added. Runs only the affected
   * example.
   */
  private boolean isStillInquorate(
      YamlLayout layout, String deed, Set<String> rules, List<String> who) {
    Map<String, Object> exampleChain = new LinkedHashMap<>();
    String id = ExampleRemoval.id(deed);
    for (Optional<String> next = Optional.of(id);
        next.isPresent() && !exampleChain.containsKey(next.get()); ) {
      Object example = layout.value("examples." + next.get()).orElse(Map.of());
      exampleChain.put(next.get(), example);
      next =
          example instanceof Map<?, ?> map && map.get("from") instanceof String from
              ? Optional.of(from)
              : Optional.empty();
    }
    String alone =
        new YamlEdit.Put("examples", exampleChain)
            .applyTo("partnership: " + framework.partnership().value() + "\nexamples: {}\n");
    Object present = YamlLayout.of(alone).orElseThrow().value(deed + PRESENT).orElse(List.of());
    String with =
        YamlEdits.apply(
            alone, who.stream().map(person -> add(deed + PRESENT, present, person)).toList());
    return DraftExampleRunner.of(framework, with).failingOf(id).stream()
        .filter(result -> result.barred().filter(deed::equals).isPresent())
        .anyMatch(result -> result.about().stream().anyMatch(rules::contains));
  }
}
