package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.config.error.SourceLocation;

/**
 * The result of running one example.
 *
 * @param rules the rules it covers
 * @param differences descriptions of unmet expectations; empty if it passes
 * @param now the actual values that differ, by path under {@code then}; an empty path cannot be
 *     written back
 * @param about the rules behind the differences, the decisive one first
 */
public record ExampleResult(
    String id,
    String name,
    SourceLocation location,
    Set<String> rules,
    List<String> differences,
    Map<List<String>, Object> now,
    List<String> about,
    Status status) {
  /** Whether an example was run, and what it showed. */
  public enum Status {
    PASSED,
    FAILED,
    NOT_RUN
  }

  /** Returns the result of an example that was not started within the time limit. */
  static ExampleResult notRun(Example example) {
    return new ExampleResult(
        example.id(),
        example.name(),
        example.location(),
        example.rules(),
        List.of("This example was not run because the others took too long. Run fewer at a time."),
        Map.of(),
        List.of(),
        Status.NOT_RUN);
  }

  ExampleResult(Example example, List<String> differences) {
    this(example, differences, Map.of(), List.of());
  }

  ExampleResult(
      Example example,
      List<String> differences,
      Map<List<String>, Object> now,
      List<String> about) {
    this(
        example.id(),
        example.name(),
        example.location(),
        example.rules(),
        differences,
        now,
        about,
        differences.isEmpty() ? Status.PASSED : Status.FAILED);
  }

  public ExampleResult {
    now = Map.copyOf(now);
    about = List.copyOf(about);
    rules = Set.copyOf(rules);
    differences = List.copyOf(differences);
  }

  /** Returns whether every expectation was met. */
  public boolean passed() {
    return status == Status.PASSED;
  }

  public boolean wasRun() {
    return status != Status.NOT_RUN;
  }

  /** Returns a one-line summary. */
  public String summary() {
    return "line "
        + location.line()
        + ": "
        + name
        + (passed() ? ": passed." : ": " + String.join(" ", differences));
  }
}
