package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.candour.config.example.Example;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.ExampleRunner;
import org.candour.config.example.ExampleSuite;
import org.candour.config.yaml.YamlNode;
import org.candour.domain.time.WorkingCalendar;

/**
 * Measures how well a framework's examples test it. A mutation is detected if any example fails.
 */
public final class RuleCoverage {
  private final YamlNode.Keys document;
  private final ExampleSuite examples;
  private final WorkingCalendar calendar;
  private final List<ExampleResult> failing;

  /**
   * Runs the examples once, to establish the baseline.
   *
   * @param document the framework's document tree
   */
  public RuleCoverage(
      YamlNode.Keys document,
      ExampleRunner unchanged,
      ExampleSuite examples,
      WorkingCalendar calendar) {
    this.document = document;
    this.examples = examples;
    this.calendar = calendar;
    this.failing =
        examples.all().parallelStream()
            .map(unchanged::result)
            .filter(result -> !result.passed())
            .toList();
  }

  /**
   * Returns the percentage of mutations that must be detected. Examples that detect 85% of all
   * mutations often score less on a small sample, but almost never less than 60%.
   */
  static int floor(boolean ofAllMutations) {
    return ofAllMutations ? 85 : 60;
  }

  /** Returns the examples that fail on the unmodified framework. */
  public List<ExampleResult> failing() {
    return failing;
  }

  /**
   * The result of mutation testing.
   *
   * @param tried the number of mutants that parsed
   * @param unnoticed descriptions of the mutants that no example detected
   */
  public record MutationReport(int tried, List<String> unnoticed) {
    /** Returns the percentage of mutants detected. */
    public int detectedPercent() {
      return tried == 0 ? 100 : (tried - unnoticed.size()) * 100 / tried;
    }
  }

  /**
   * Runs mutation testing on all mutations, or on a random sample.
   *
   * @param sample the maximum number of mutations
   */
  public MutationReport runMutations(int sample, long seed) {
    List<Mutation> mutations = new ArrayList<>(MutationGenerator.of(document));
    // Examples cannot test reminder emails, retention periods, themes or surveys.
    mutations.removeIf(
        mutation ->
            mutation.path().contains("reminders")
                || mutation.path().contains("retention")
                || mutation.path().startsWith("learning"));
    // Nobody is asked what has been replaced, so most changes to it have no effect.
    List<String> replaced = replacedPaths(document, "").toList();
    mutations.removeIf(
        mutation ->
            replaced.stream().anyMatch(path -> (mutation.path() + ".").startsWith(path + ".")));
    Collections.shuffle(mutations, new Random(seed));
    List<Mutation> otherMutations = mutations.stream().limit(sample).toList();
    List<Optional<String>> outcomes =
        otherMutations.parallelStream().map(this::testMutant).toList();
    List<String> unnoticed =
        outcomes.stream().flatMap(Optional::stream).filter(w -> !w.isEmpty()).sorted().toList();
    int tried = (int) outcomes.stream().filter(Optional::isPresent).count();
    return new MutationReport(tried, unnoticed);
  }

  private static Stream<String> replacedPaths(YamlNode node, String path) {
    if (!(node instanceof YamlNode.Keys keys)) {
      return Stream.empty();
    }
    if (keys.at("replaced by").isPresent()) {
      return Stream.of(path);
    }
    return keys.entries().entrySet().stream()
        .flatMap(
            entry ->
                replacedPaths(
                    entry.getValue().value(),
                    path.isEmpty() ? entry.getKey() : path + "." + entry.getKey()));
  }

  /**
   * Returns the description of a surviving mutant, an empty string if it is detected, or empty if
   * it does not parse.
   */
  private Optional<String> testMutant(Mutation mutation) {
    return MutantParser.read(mutation.root())
        .map(mutant -> examples.runner(mutant, calendar))
        .map(
            runner ->
                inOrder(mutation).stream().anyMatch(e -> detects(e, runner))
                    ? ""
                    : mutation.describe());
  }

  /** Puts the mutated rule's own examples first, because they detect most mutations. */
  private List<Example> inOrder(Mutation mutation) {
    return examples.all().stream()
        .sorted(
            Comparator.comparing(
                e -> mutation.rule().map(rule -> !e.rules().contains(rule)).orElse(false)))
        .toList();
  }

  /** Returns whether the example detects the mutant. One that already fails does not count. */
  private boolean detects(Example example, ExampleRunner mutantRunner) {
    return failing.stream().noneMatch(result -> result.id().equals(example.id()))
        && !mutantRunner.result(example).passed();
  }
}
