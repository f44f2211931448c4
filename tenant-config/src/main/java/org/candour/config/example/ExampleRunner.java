package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.WorkingCalendar;

/**
 * Runs examples against one framework. Most examples start alike, so each shared prefix of {@code
 * given} actions is run once and cached.
 */
public final class ExampleRunner {
  private final ExampleSuite examples;
  private final Framework framework;
  private final WorkingCalendar calendar;
  private final Map<List<Object>, Checkpoint> initialStates = new ConcurrentHashMap<>();

  ExampleRunner(ExampleSuite examples, Framework framework, WorkingCalendar calendar) {
    this.examples = examples;
    this.framework = framework;
    this.calendar = calendar;
  }

  /**
   * The cached state after a {@code given} action.
   *
   * @param run the state, never mutated: continue from a copy
   * @param reply the engine's response to the action
   * @param next the following states, keyed by action without its source location
   */
  private record Checkpoint(ExampleRun run, EngineReply reply, Map<List<Object>, Checkpoint> next) {
    static Checkpoint of(ExampleRun run, EngineReply engineReply) {
      return new Checkpoint(run, engineReply, new ConcurrentHashMap<>());
    }

    Checkpoint then(Example whole, ExampleAction action) {
      return next.computeIfAbsent(
          List.of(
              action.at(),
              action.by(),
              action.happened(),
              action.why(),
              action.review(),
              action.command(),
              action.officeClosed()),
          same -> {
            ExampleRun goesOn = run.copy();
            EngineReply engineReply = new ExampleActionRunner(goesOn, whole).perform(action);
            goesOn.advanceTo(Optional.empty());
            return of(goesOn, engineReply);
          });
    }
  }

  /** Runs one example. */
  public ExampleResult result(Example example) {
    try {
      Example whole = examples.withInheritedActions(example, new LinkedHashSet<>());
      Checkpoint given = begin(whole);
      for (ExampleAction action : whole.given()) {
        given = given.then(whole, action.asSetup());
        if (!given.reply().refused().isEmpty()) {
          return refused(example, given.reply(), action);
        }
      }
      ExampleRun run = given.run().copy();
      EngineReply reply = new ExampleActionRunner(run, whole).perform(whole.when());
      ExpectationComparison comparing = new ExpectationComparison(run, whole, reply);
      List<String> differences = comparing.differences();
      return new ExampleResult(
          example, differences, comparing.actualValues(), comparing.relatedRules());
    } catch (InvalidExampleException e) {
      return new ExampleResult(example, List.of(String.valueOf(e.getMessage())));
    }
  }

  /** Returns the state that a resolved example's {@code given} actions leave. */
  ExampleRun afterSetup(Example whole) {
    Checkpoint given = begin(whole);
    for (ExampleAction action : whole.given()) {
      given = given.then(whole, action.asSetup());
    }
    return given.run().copy();
  }

  private Checkpoint begin(Example whole) {
    ExampleRun run = new ExampleRun(framework, calendar, whole);
    return initialStates.computeIfAbsent(
        List.of(
            run.framework().inForceFrom(),
            whole.people(),
            whole.absent(),
            whole.review(),
            whole.facts()),
        same -> Checkpoint.of(run, EngineReply.empty()));
  }

  private static ExampleResult refused(Example example, EngineReply reply, ExampleAction action) {
    StringBuilder why =
        new StringBuilder("The setup on line " + action.location().line() + " was refused:");
    reply.refused().stream()
        .map(Reason::message)
        .forEach(message -> why.append(' ').append(message));
    return new ExampleResult(
        example,
        List.of(why.toString()),
        Map.of(),
        reply.refused().stream()
            .map(ExpectationComparison::ruleIdOrKind)
            .distinct()
            .sorted()
            .toList());
  }
}
