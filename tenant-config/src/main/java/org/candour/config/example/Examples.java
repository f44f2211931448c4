package org.candour.config.example;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.framework.Framework;
import org.candour.time.WorkingCalendar;

/**
 * The examples of one framework. They run on the real engine with their own in-memory case, people
 * and meetings; nothing is stored.
 */
public final class Examples {
  private final Map<String, Example> byId;

  private Examples(Map<String, Example> byId) {
    this.byId = byId;
  }

  /** Parses the {@code examples} section, adding any validation errors to {@code defects}. */
  public static Examples read(Framework framework, Node.Keys root, Defects defects) {
    Map<String, Example> all = new LinkedHashMap<>();
    Optional<Node> examples = root.at("examples");
    if (examples.isPresent() && !(examples.get() instanceof Node.Keys)) {
      defects.add(
          examples.get().place(), Kind.WRONG_SHAPE, examples.get().shape(), "a set of keys");
    }
    if (examples.orElse(null) instanceof Node.Keys below) {
      ExamplePart part = new ExamplePart(new Readers(framework, defects), below);
      below.entries().values().stream()
          .map(entry -> Section.read(entry.value(), defects, part::examples))
          .forEach(some -> some.forEach(example -> all.put(example.id(), example)));
    }
    return new Examples(all);
  }

  public static Examples none() {
    return new Examples(Map.of());
  }

  /** Combines two suites. On a duplicate id, the example in {@code others} wins. */
  public Examples and(Examples others) {
    Map<String, Example> all = new LinkedHashMap<>(byId);
    all.putAll(others.byId);
    return new Examples(all);
  }

  /** Returns the examples in document order. */
  public List<Example> all() {
    return List.copyOf(byId.values());
  }

  /** Returns the ids of the rules that the examples cover. */
  public Set<String> rules() {
    Set<String> rules = new LinkedHashSet<>();
    byId.values().forEach(example -> rules.addAll(example.rules()));
    return rules;
  }

  /**
   * Returns a runner for the given framework, which may be a different version from the one that
   * the examples were parsed against.
   */
  public ExamplePlay by(Framework framework, WorkingCalendar calendar) {
    return new ExamplePlay(this, framework, calendar);
  }

  /** Runs every example against the framework. */
  public List<Result> run(Framework framework, WorkingCalendar calendar) {
    return all().stream().map(by(framework, calendar)::result).toList();
  }

  /** Runs the examples within a time limit. Any not started in time are reported as not run. */
  public List<Result> run(Framework framework, WorkingCalendar calendar, Duration longest) {
    ExamplePlay play = by(framework, calendar);
    long end = System.nanoTime() + longest.toNanos();
    return all().stream()
        .map(example -> System.nanoTime() < end ? play.result(example) : notPlayed(example))
        .toList();
  }

  private static Result notPlayed(Example example) {
    return new Result(
        example,
        List.of("It was not played, since the others took too long. Try fewer at a time."));
  }

  /**
   * Resolves {@code from}, prepending the setup and actions of the example that this one continues.
   */
  Example whole(Example example, Set<String> under) {
    if (example.from().isEmpty() || !under.add(example.id())) {
      return example;
    }
    Example first =
        example
            .from()
            .map(byId::get)
            .orElseThrow(() -> new Cannot("It begins where an example of several rows ends."));
    Example before = whole(first, under);
    List<Deed> given = new ArrayList<>(before.given());
    given.add(before.when());
    given.addAll(example.given());
    return new Example(
        example.id(),
        example.name(),
        example.place(),
        example.rules(),
        Optional.empty(),
        joined(before.people(), example.people()),
        example.absent().isEmpty() ? before.absent() : example.absent(),
        example.review().or(before::review),
        joined(before.facts(), example.facts()),
        given,
        example.when(),
        example.then());
  }

  private static <T> List<T> joined(List<T> one, List<T> other) {
    List<T> all = new ArrayList<>(one);
    all.addAll(other);
    return all;
  }

  private static <T> Map<String, T> joined(Map<String, T> one, Map<String, T> other) {
    Map<String, T> all = new LinkedHashMap<>(one);
    all.putAll(other);
    return all;
  }
}
