package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.framework.Framework;
import org.candour.rule.Reason;
import org.candour.time.WorkingCalendar;

/**
 * Runs examples against one framework. Most examples start alike, so each shared prefix of {@code
 * given} actions is run once and cached.
 */
public final class ExamplePlay {
  private final Examples examples;
  private final Framework framework;
  private final WorkingCalendar calendar;
  private final Map<List<Object>, Given> begun = new ConcurrentHashMap<>();

  ExamplePlay(Examples examples, Framework framework, WorkingCalendar calendar) {
    this.examples = examples;
    this.framework = framework;
    this.calendar = calendar;
  }

  /**
   * The cached state after a {@code given} action.
   *
   * @param run the state, never mutated: continue from a copy
   * @param said the engine's response to the action
   * @param next the following states, keyed by action without its source location
   */
  private record Given(ExampleRun run, EngineReply said, Map<List<Object>, Given> next) {
    static Given of(ExampleRun run, EngineReply said) {
      return new Given(run, said, new ConcurrentHashMap<>());
    }

    Given then(Example whole, Deed deed) {
      return next.computeIfAbsent(
          List.of(deed.at(), deed.by(), deed.happened(), deed.why(), deed.review(), deed.act()),
          same -> {
            ExampleRun goesOn = run.copy();
            EngineReply said = new ExampleActs(goesOn, whole).play(deed);
            goesOn.passTo(Optional.empty());
            return of(goesOn, said);
          });
    }
  }

  /** Runs one example. */
  public Result result(Example example) {
    try {
      Example whole = examples.whole(example, new LinkedHashSet<>());
      Given given = begin(whole);
      for (Deed deed : whole.given()) {
        given = given.then(whole, deed);
        if (!given.said().refused().isEmpty()) {
          return refused(example, given.said(), deed);
        }
      }
      ExampleRun run = given.run().copy();
      EngineReply said = new ExampleActs(run, whole).play(whole.when());
      Comparing comparing = new Comparing(run, whole, said);
      List<String> differences = comparing.differences();
      return new Result(
          example,
          differences,
          comparing.now(),
          comparing.behind(),
          Optional.of(whole.when().place().path())
              .filter(its -> !differences.isEmpty() && comparing.bars()));
    } catch (Cannot cannot) {
      return new Result(example, List.of(String.valueOf(cannot.getMessage())));
    }
  }

  private Given begin(Example whole) {
    ExampleRun run = new ExampleRun(framework, calendar, whole);
    return begun.computeIfAbsent(
        List.of(
            run.framework().inForceFrom(),
            whole.people(),
            whole.absent(),
            whole.review(),
            whole.facts()),
        same -> Given.of(run, EngineReply.nothing()));
  }

  private static Result refused(Example example, EngineReply said, Deed deed) {
    StringBuilder why =
        new StringBuilder("What is given on line " + deed.place().line() + " was refused:");
    said.refused().stream().map(Reason::says).forEach(says -> why.append(' ').append(says));
    return new Result(
        example,
        List.of(why.toString()),
        Map.of(),
        said.refused().stream().map(Comparing::ground).distinct().sorted().toList(),
        Optional.of(deed.place().path()));
  }
}
