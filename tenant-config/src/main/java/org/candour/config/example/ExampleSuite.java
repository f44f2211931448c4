package org.candour.config.example;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.WorkingCalendar;

/**
 * The examples of one framework. They run on the real engine with their own in-memory case, people
 * and meetings; nothing is stored.
 */
public final class ExampleSuite {
  private final Map<String, Example> byId;

  private ExampleSuite(Map<String, Example> byId) {
    this.byId = byId;
  }

  /** Parses the {@code examples} section, adding any validation errors to {@code defects}. */
  public static ExampleSuite read(Framework framework, YamlNode.Keys root, ErrorCollector errors) {
    Map<String, Example> all = new LinkedHashMap<>();
    Optional<YamlNode> examples = root.at("examples");
    if (examples.isPresent() && !(examples.get() instanceof YamlNode.Keys)) {
      errors.add(
          examples.get().location(), Kind.WRONG_SHAPE, examples.get().shape(), "a set of keys");
    }
    if (examples.orElse(null) instanceof YamlNode.Keys below) {
      ExampleParser part = new ExampleParser(new ExampleParseContext(framework, errors), below);
      below.entries().values().stream()
          .map(entry -> YamlSection.read(entry.value(), errors, part::examples))
          .forEach(parsed -> parsed.forEach(example -> all.put(example.id(), example)));
    }
    return new ExampleSuite(all);
  }

  public static ExampleSuite none() {
    return new ExampleSuite(Map.of());
  }

  /** Combines two suites. On a duplicate id, the example in {@code others} wins. */
  public ExampleSuite and(ExampleSuite others) {
    Map<String, Example> all = new LinkedHashMap<>(byId);
    all.putAll(others.byId);
    return new ExampleSuite(all);
  }

  /** Returns the examples in document order. */
  public List<Example> all() {
    return List.copyOf(byId.values());
  }

  /**
   * Returns a runner for the given framework, which may be a different version from the one that
   * the examples were parsed against.
   */
  public ExampleRunner runner(Framework framework, WorkingCalendar calendar) {
    return new ExampleRunner(this, framework, calendar);
  }

  /** Runs every example against the framework. */
  public List<ExampleResult> run(Framework framework, WorkingCalendar calendar) {
    return all().stream().map(runner(framework, calendar)::result).toList();
  }

  /** Runs the examples within a time limit. Any not started in time are reported as not run. */
  public List<ExampleResult> run(
      Framework framework, WorkingCalendar calendar, Duration timeLimit) {
    ExampleRunner runner = runner(framework, calendar);
    long end = System.nanoTime() + timeLimit.toNanos();
    return all().stream()
        .map(
            example ->
                System.nanoTime() < end ? runner.result(example) : ExampleResult.notRun(example))
        .toList();
  }

  /**
   * Resolves {@code from}, prepending the setup and actions of the example that this one continues.
   */
  Example withInheritedActions(Example example, Set<String> visited) {
    if (example.from().isEmpty() || !visited.add(example.id())) {
      return example;
    }
    Example first =
        example
            .from()
            .map(byId::get)
            .orElseThrow(
                () ->
                    new InvalidExampleException(
                        "It continues from an example that has several rows."));
    Example before = withInheritedActions(first, visited);
    List<ExampleAction> given = new ArrayList<>(before.given());
    given.add(before.when());
    given.addAll(example.given());
    return new Example(
        example.id(),
        example.name(),
        example.location(),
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

  private static <T> List<T> joined(List<T> first, List<T> other) {
    List<T> all = new ArrayList<>(first);
    all.addAll(other);
    return all;
  }

  private static <T> Map<String, T> joined(Map<String, T> first, Map<String, T> other) {
    Map<String, T> all = new LinkedHashMap<>(first);
    all.putAll(other);
    return all;
  }
}
