package org.candour.config.proof;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.candour.config.example.Example;
import org.candour.config.example.ExamplePlay;
import org.candour.config.example.Examples;
import org.candour.config.example.Result;
import org.candour.config.tree.Node;
import org.candour.framework.Framework;
import org.candour.time.WorkingCalendar;

/**
 * Measures how well a framework's examples test it. A rule is covered if removing it makes one of
 * its examples fail. A mutation is detected if any example fails.
 */
public final class Proof {
  private final Node.Keys document;
  private final Framework framework;
  private final Examples examples;
  private final WorkingCalendar calendar;
  private final List<Result> failing;

  /**
   * Runs the examples once, to establish the baseline.
   *
   * @param document the framework's document tree
   */
  public Proof(
      Node.Keys document, Framework framework, Examples examples, WorkingCalendar calendar) {
    this.document = document;
    this.framework = framework;
    this.examples = examples;
    this.calendar = calendar;
    this.failing =
        examples.all().parallelStream()
            .map(examples.by(framework, calendar)::result)
            .filter(result -> !result.holds())
            .toList();
  }

  /** The coverage of one rule. */
  public enum Carried {
    /** Removing the rule makes one of its examples fail. */
    YES,
    /** The rule has examples, but none fails without it. */
    NOT_NOTICED,
    /** The rule is defined but has no example. */
    NO_EXAMPLE,
    /** The framework does not define the rule. */
    NOT_STATED
  }

  /** Returns the examples that fail on the unmodified framework. */
  public List<Result> failing() {
    return failing;
  }

  /** Returns the coverage of each rule. */
  public Map<String, Carried> carried(Set<String> rules) {
    Map<String, Carried> all = new TreeMap<>();
    rules.parallelStream()
        .map(rule -> Map.entry(rule, carried(rule)))
        .toList()
        .forEach(e -> all.put(e.getKey(), e.getValue()));
    return all;
  }

  private Carried carried(String rule) {
    if (!framework.rules().containsKey(rule)) {
      return Carried.NOT_STATED;
    }
    List<Example> its = examples.all().stream().filter(e -> e.rules().contains(rule)).toList();
    if (its.isEmpty()) {
      return Carried.NO_EXAMPLE;
    }
    return MutationReader.read(Removal.of(document, rule))
            .map(bent -> examples.by(bent, calendar))
            .filter(play -> its.stream().anyMatch(e -> red(e, play)))
            .isPresent()
        ? Carried.YES
        : Carried.NOT_NOTICED;
  }

  /**
   * The result of mutation testing.
   *
   * @param tried the number of mutants that parsed
   * @param unread the number that the parser rejected, which could never be published
   * @param unnoticed descriptions of the mutants that no example detected
   */
  public record Bent(int tried, int unread, List<String> unnoticed) {
    /** Returns the percentage of mutants detected. */
    public int noticed() {
      return tried == 0 ? 100 : (tried - unnoticed.size()) * 100 / tried;
    }
  }

  /**
   * Runs mutation testing on all mutations, or on a random sample.
   *
   * @param sample the maximum number of mutations
   */
  public Bent bent(int sample, long seed) {
    List<Mutation> bends = new ArrayList<>(Mutations.of(document));
    // Examples cannot test reminder emails or retention periods.
    bends.removeIf(bend -> bend.path().contains("reminders") || bend.path().contains("retention"));
    Collections.shuffle(bends, new Random(seed));
    List<Mutation> some = bends.stream().limit(sample).toList();
    List<Optional<String>> came = some.parallelStream().map(this::unnoticed).toList();
    List<String> unnoticed =
        came.stream().flatMap(Optional::stream).filter(w -> !w.isEmpty()).sorted().toList();
    int tried = (int) came.stream().filter(Optional::isPresent).count();
    return new Bent(tried, came.size() - tried, unnoticed);
  }

  /**
   * Returns the description of a surviving mutant, an empty string if it is detected, or empty if
   * it does not parse.
   */
  private Optional<String> unnoticed(Mutation bend) {
    return MutationReader.read(bend.root())
        .map(bent -> examples.by(bent, calendar))
        .map(play -> inOrder(bend).stream().anyMatch(e -> red(e, play)) ? "" : bend.words());
  }

  /** Puts the mutated rule's own examples first, because they detect most mutations. */
  private List<Example> inOrder(Mutation bend) {
    return examples.all().stream()
        .sorted(
            Comparator.comparing(
                e -> bend.rule().map(rule -> !e.rules().contains(rule)).orElse(false)))
        .toList();
  }

  /** Returns whether the example detects the mutant. One that already fails does not count. */
  private boolean red(Example example, ExamplePlay bent) {
    return failing.stream().noneMatch(result -> result.id().equals(example.id()))
        && !bent.result(example).holds();
  }
}
