package org.candour.config.mending;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.Seat;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.edit.Layout;
import org.candour.config.example.Result;
import org.candour.config.form.Lexicon;
import org.candour.framework.Constitution;
import org.candour.framework.Framework;

/**
 * Fixes a whole group of failing examples from one choice by the user. It edits only the examples,
 * never the policy.
 */
public record ExampleMending(Framework framework, String yaml) {
  private static final String EXAMPLES = "examples";
  private static final String PRESENT = ".present";
  private static final String THEN = ".then";
  private static final int ROUNDS = 4;

  /**
   * Accepts the actual outcomes: writes them into the group's examples as expectations and updates
   * their titles.
   */
  public String wanted(Failing group) {
    String text = yaml;
    Set<String> ids = group.results().stream().map(Result::id).collect(Collectors.toSet());
    List<Result> failing = group.results();
    // A refusal hides other differences until it is expected, so repeat.
    for (int round = 0; round < ROUNDS && !failing.isEmpty(); round++) {
      Layout layout = Layout.of(text).orElseThrow();
      List<Edit> edits = new ArrayList<>();
      failing.forEach(one -> edits.addAll(wanted(layout, one)));
      if (edits.isEmpty()) {
        return text;
      }
      text = Edits.below(EXAMPLES, text, edits);
      failing = PlayedExamples.of(framework, text).failingOf(ids);
    }
    return text;
  }

  private static List<Edit> wanted(Layout layout, Result result) {
    if (!Failing.canBeWanted(result)) {
      return List.of();
    }
    String at = result.place().path();
    boolean own = layout.has(at + THEN);
    String inherited = at.replaceFirst("\\.rows\\[\\d+]$", "") + THEN;
    Object before = layout.value(own ? at + THEN : inherited).orElse(Map.of());
    Map<String, Object> then = new LinkedHashMap<>();
    Lexicon.keys(Map.of(THEN, before), THEN).forEach((key, value) -> then.put((String) key, value));
    result.now().forEach((where, value) -> put(then, where, value));
    List<Edit> edits =
        new ArrayList<>(
            own
                ? Edits.between(at + THEN, before, then)
                : List.of(new Edit.Add(at, Optional.of("then"), then)));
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
      Lexicon.keys(then, where.get(0)).forEach((key, old) -> below.put((String) key, old));
      below.put(where.get(1), value);
      then.put(where.get(0), below);
    }
  }

  /** Returns whether any example in the group fails on a quorum rule. */
  public boolean lacksSomebody(Failing group) {
    return group.barred().values().stream().anyMatch(this::asksForPeople);
  }

  private boolean asksForPeople(Set<String> rules) {
    return rules.stream()
        .anyMatch(
            rule -> framework.bodies().values().stream().anyMatch(body -> quorate(body, rule)));
  }

  /**
   * Adds the missing attendees to inquorate meetings. Returns the text unchanged if no addition
   * would help.
   */
  public String comeToo(Failing group) {
    Layout layout = Layout.of(yaml).orElseThrow();
    List<Edit> edits = new ArrayList<>();
    Map<List<Object>, List<String>> known = new LinkedHashMap<>();
    Set<String> helped = new LinkedHashSet<>();
    group
        .barred()
        .forEach(
            (deed, rules) -> {
              Optional<Object> present = layout.value(deed + PRESENT);
              if (present.isPresent() && asksForPeople(rules)) {
                List<String> who =
                    known.computeIfAbsent(
                        List.of(present.get(), rules),
                        there -> missing(layout, deed, rules, present.get(), helped));
                helped.addAll(who);
                who.forEach(one -> edits.add(add(deed + PRESENT, present.get(), one)));
              }
            });
    return Edits.below(EXAMPLES, yaml, edits);
  }

  private static Edit add(String at, Object present, String who) {
    return present instanceof Map<?, ?>
        ? new Edit.Add(at, Optional.of(who), "in the room")
        : present instanceof List<?>
            ? new Edit.Add(at, Optional.empty(), who)
            : new Edit.Put(at, List.of(present, who));
  }

  /** Finds the attendees to add: one person if that is enough, otherwise a minimal set. */
  private List<String> missing(
      Layout layout, String deed, Set<String> rules, Object present, Set<String> helped) {
    List<String> needed =
        new ArrayList<>(
            Stream.concat(helped.stream(), people(layout.value(deed + ".meet"), rules))
                .distinct()
                .filter(who -> !there(present).contains(who))
                .toList());
    for (String who : needed) {
      if (!lacks(layout, deed, rules, List.of(who))) {
        return List.of(who);
      }
    }
    if (lacks(layout, deed, rules, needed)) {
      return List.of();
    }
    for (String who : List.copyOf(needed)) {
      List<String> fewer = new ArrayList<>(needed);
      fewer.remove(who);
      if (!lacks(layout, deed, rules, fewer)) {
        needed.remove(who);
      }
    }
    return List.copyOf(needed);
  }

  private static List<String> there(Object present) {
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
                    .orElseGet(() -> rules.stream().anyMatch(rule -> quorate(body, rule))))
        .flatMap(
            body ->
                body.body().seats().stream()
                    .map(
                        seat ->
                            seat.posts().isEmpty()
                                ? body.body().id() + "/" + seat.id()
                                : posted(seat)));
  }

  private static String posted(Seat seat) {
    return seat.posts().get(0);
  }

  private static boolean quorate(Constitution body, String rule) {
    return Stream.concat(
            body.quorumRule().stream(),
            body.business().values().stream().flatMap(kind -> kind.quorumRule().stream()))
        .anyMatch(its -> its.id().value().equals(rule));
  }

  /**
   * Returns whether the meeting is still inquorate with these people added. Runs only the affected
   * example.
   */
  private boolean lacks(Layout layout, String deed, Set<String> rules, List<String> who) {
    Map<String, Object> some = new LinkedHashMap<>();
    String id = ExamplesOut.id(deed);
    for (Optional<String> next = Optional.of(id);
        next.isPresent() && !some.containsKey(next.get()); ) {
      Object example = layout.value("examples." + next.get()).orElse(Map.of());
      some.put(next.get(), example);
      next =
          example instanceof Map<?, ?> map && map.get("from") instanceof String from
              ? Optional.of(from)
              : Optional.empty();
    }
    String alone =
        new Edit.Put("examples", some)
            .on("partnership: " + framework.partnership().value() + "\nexamples: {}\n");
    Object present = Layout.of(alone).orElseThrow().value(deed + PRESENT).orElse(List.of());
    String with =
        Edits.on(alone, who.stream().map(one -> add(deed + PRESENT, present, one)).toList());
    return PlayedExamples.of(framework, with).failingOf(id).stream()
        .filter(result -> result.barred().filter(deed::equals).isPresent())
        .anyMatch(result -> result.about().stream().anyMatch(rules::contains));
  }
}
