package org.candour.config.example;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;

/**
 * Finds the smallest change to an example's set-up that lets it run under a changed policy: who
 * attends, who acts, which new steps come first, and when. It never changes what an example
 * expects.
 */
public final class SetupRepair {
  private static final List<Integer> DELAYS =
      List.of(1, 2, 3, 4, 5, 7, 10, 14, 21, 28, 42, 63, 92, 183, 366);
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.UK).withZone(LondonTime.LONDON);

  private final ExampleSuite suite;
  private final Framework framework;
  private final WorkingCalendar calendar;
  private final Map<String, Variant> chosen = new LinkedHashMap<>();
  private final Set<String> hopeless = new HashSet<>();

  /**
   * A change to one action.
   *
   * @param path the action's document path
   * @param attendees people to add to its meeting
   * @param newMeeting whether they replace the whole attendance, with its chair and votes
   * @param anyOwner whether the step's owner now acts, in place of the person named
   * @param reach the step whose prerequisites are to be completed first
   * @param at its new time, as examples write it
   */
  public record Adjustment(
      String path,
      List<String> attendees,
      boolean newMeeting,
      boolean anyOwner,
      Optional<String> reach,
      Optional<String> at) {}

  private record Variant(
      List<String> attendees,
      boolean newMeeting,
      boolean anyOwner,
      Optional<String> reach,
      Optional<Instant> at) {
    static final Variant NONE =
        new Variant(List.of(), false, false, Optional.empty(), Optional.empty());

    Variant at(Instant time) {
      return new Variant(attendees, newMeeting, anyOwner, reach, Optional.of(time));
    }
  }

  public SetupRepair(ExampleSuite suite, Framework framework, WorkingCalendar calendar) {
    this.suite = suite;
    this.framework = framework;
    this.calendar = calendar;
  }

  /** Returns the adjustments that help the examples with these ids. */
  public List<Adjustment> of(Set<String> failing) {
    Set<String> continued =
        suite.all().stream()
            .flatMap(example -> example.from().stream())
            .collect(Collectors.toSet());
    for (Example example : suite.all()) {
      if (failing.contains(example.id())) {
        try {
          repair(
              suite.withInheritedActions(example, new LinkedHashSet<>()),
              continued.contains(example.id()));
        } catch (InvalidExampleException notSetUp) {
          // It stays in the list of failures, where its author is asked about it.
        }
      }
    }
    return chosen.entrySet().stream()
        .map(
            entry -> {
              Variant variant = entry.getValue();
              return new Adjustment(
                  entry.getKey(),
                  variant.attendees(),
                  variant.newMeeting(),
                  variant.anyOwner(),
                  variant.reach(),
                  variant.at().map(MINUTE::format));
            })
        .toList();
  }

  private void repair(Example whole, boolean isContinued) {
    ExampleRun run = new ExampleRun(framework, calendar, whole);
    for (ExampleAction action : whole.given()) {
      Optional<ExampleRun> next = perform(run, whole, action, Set.of(), Set.of());
      if (next.isEmpty()) {
        return;
      }
      run = next.get();
    }
    perform(
        run,
        whole,
        whole.when(),
        whole.then().refused().orElse(Set.of()),
        isContinued ? Set.of() : testedRules(whole));
  }

  /** An example that expects a verdict on its quorum tests who attends, whichever rule applies. */
  private Set<String> testedRules(Example example) {
    Set<String> rules = new HashSet<>(example.rules());
    if (example.then().meeting().quorum().isPresent()) {
      for (Constitution body : framework.bodies().values()) {
        Stream.concat(
                body.quorumRule().stream(),
                body.business().values().stream().flatMap(kind -> kind.quorumRule().stream()))
            .forEach(rule -> rules.add(rule.id().value()));
      }
    }
    return rules;
  }

  /**
   * Performs an action, adjusted if need be; empty if nothing makes it give the expected response.
   *
   * @param tested the rules under test, whose refusals are results rather than faults in the set-up
   */
  private Optional<ExampleRun> perform(
      ExampleRun run,
      Example whole,
      ExampleAction action,
      Set<String> expected,
      Set<String> tested) {
    String path = action.location().path();
    Variant current = chosen.getOrDefault(path, Variant.NONE);
    boolean delayed = chosen.values().stream().anyMatch(variant -> variant.at().isPresent());
    if (delayed && current.at().or(action::at).filter(run.now()::isAfter).isPresent()) {
      current = current.at(run.now());
      chosen.put(path, current);
    }
    ExampleRun next = run.copy();
    Set<String> refusals = refusals(next, whole, action, current);
    if (refusals.equals(expected)) {
      return Optional.of(next);
    }
    Set<String> unexpected = new HashSet<>(refusals);
    unexpected.removeAll(expected);
    if (unexpected.isEmpty() || hopeless.contains(path + refusals)) {
      return Optional.empty();
    }
    boolean isResult = tested.containsAll(unexpected);
    for (Variant variant : variants(run, whole, action, isResult)) {
      next = run.copy();
      if (refusals(next, whole, action, variant).equals(expected)) {
        chosen.put(path, variant);
        return Optional.of(next);
      }
    }
    if (!isResult) {
      hopeless.add(path + refusals);
    }
    return Optional.empty();
  }

  /**
   * Lists the adjustments to try, smallest first.
   *
   * @param isResult whether only a different body's meeting can count as set-up
   */
  private List<Variant> variants(
      ExampleRun run, Example whole, ExampleAction action, boolean isResult) {
    Optional<Step> step = stepOf(run, whole, action);
    List<String> members =
        action.command() instanceof ExampleCommand.Decide
                && step.map(Step::owner).orElse(null) instanceof Owner.OfBody body
            ? List.copyOf(
                new ExampleMeetingRunner(run).fullAttendance(body.body()).present().keySet())
            : List.of();
    boolean otherBody =
        !members.isEmpty()
            && action.command() instanceof ExampleCommand.Decide decide
            && decide
                .meeting()
                .map(meeting -> meeting.present().keySet().stream().noneMatch(members::contains))
                .orElse(false);
    if (isResult) {
      return otherBody
          ? List.of(new Variant(members, true, false, Optional.empty(), Optional.empty()))
          : List.of();
    }
    List<Variant> all = new ArrayList<>();
    for (Optional<String> reach :
        Stream.of(Optional.<String>empty(), step.map(Step::id)).distinct().toList()) {
      for (boolean anyOwner : action.by().isPresent() ? List.of(false, true) : List.of(false)) {
        all.add(new Variant(List.of(), false, anyOwner, reach, Optional.empty()));
        if (!members.isEmpty()) {
          if (!otherBody) {
            all.add(new Variant(members, false, anyOwner, reach, Optional.empty()));
          }
          all.add(new Variant(members, true, anyOwner, reach, Optional.empty()));
        }
      }
    }
    List<Variant> extremes = Stream.of(Variant.NONE, all.get(all.size() - 1)).distinct().toList();
    Instant start = action.at().filter(run.now()::isBefore).orElse(run.now());
    for (Variant variant : extremes) {
      DELAYS.forEach(
          days -> all.add(variant.at(start.atZone(LondonTime.LONDON).plusDays(days).toInstant())));
    }
    return all;
  }

  private static Optional<Step> stepOf(ExampleRun run, Example whole, ExampleAction action) {
    ExampleCommand command = action.command();
    Optional<String> id = Optional.empty();
    if (command instanceof ExampleCommand.Do done) {
      id = Optional.of(done.step());
    } else if (command instanceof ExampleCommand.Decide decide) {
      id = Optional.of(decide.step());
    } else if (command instanceof ExampleCommand.Endorse endorse) {
      id = Optional.of(endorse.step());
    }
    return id.map(step -> new ExampleActionRunner(run, whole).step(action, step));
  }

  private static Set<String> refusals(
      ExampleRun run, Example whole, ExampleAction action, Variant variant) {
    ExampleActionRunner runner = new ExampleActionRunner(run, whole);
    try {
      variant
          .reach()
          .ifPresent(
              step ->
                  runner.perform(
                      new ExampleAction(
                          action.location(),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.empty(),
                          action.review(),
                          new ExampleCommand.Reach(step, Map.of()))));
      EngineReply reply =
          runner.perform(
              new ExampleAction(
                  action.location(),
                  variant.at().or(action::at),
                  action.by().filter(by -> !variant.anyOwner()),
                  action.happened(),
                  action.why(),
                  action.review(),
                  attended(action.command(), variant)));
      run.advanceTo(Optional.empty());
      return reply.refused().stream()
          .map(ExpectationComparison::ruleIdOrKind)
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (InvalidExampleException impossible) {
      return Set.of("impossible");
    }
  }

  private static ExampleCommand attended(ExampleCommand command, Variant variant) {
    if (variant.attendees().isEmpty() || !(command instanceof ExampleCommand.Decide decide)) {
      return command;
    }
    ExampleCommand.Meeting old =
        decide
            .meeting()
            .filter(meeting -> !variant.newMeeting())
            .orElse(
                new ExampleCommand.Meeting(
                    Map.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Optional.empty()));
    Map<String, ExampleCommand.Part> present = new LinkedHashMap<>(old.present());
    variant
        .attendees()
        .forEach(
            personName ->
                present.putIfAbsent(
                    personName, new ExampleCommand.Part(Optional.empty(), MeetingMode.IN_ROOM)));
    return new ExampleCommand.Decide(
        decide.step(),
        decide.option(),
        Optional.of(
            new ExampleCommand.Meeting(
                present,
                old.against(),
                old.abstain(),
                old.silent(),
                old.interests(),
                old.chair(),
                old.business(),
                old.votes(),
                old.casting())),
        decide.answers());
  }
}
