package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/**
 * Plays a partnership's scripts through its past, with the clock put back to the time of each line.
 *
 * <p>A line's time is its {@code happened} or {@code when}, or else that of the line before. Cases
 * share the journals of their groups, whose times may only rise, so the lines of all scripts are
 * merged by time. That also numbers the cases in the order of their referrals. Other work is merged
 * with the lines.
 */
final class DemoPast implements DemoTimeline {
  private static final Duration SETTING_UP = Duration.ofDays(7);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(20);

  private final DemoClock clock;
  private final DemoScriptDates dates;
  private final List<JsonNode> scripts;
  private final List<Line> lines = new ArrayList<>();
  private final Set<JsonNode> played = new HashSet<>();
  private final List<Step> otherWork = new ArrayList<>();

  /** Something to do. Its time is empty if it belongs to today. */
  private record Step(Optional<Instant> time, Runnable work) {}

  /** A line of a script. Its time is empty if it belongs to today. */
  private record Line(JsonNode script, int index, Optional<Instant> time) {
    JsonNode content() {
      return script.path("lines").get(index);
    }
  }

  DemoPast(PartnershipId partnership, DemoClock clock, List<JsonNode> leftOut) {
    this.clock = clock;
    this.dates =
        new DemoScriptDates(
            LondonTime.dayOf(clock.instant()), BankHolidays.of(BankHolidays.ENGLAND_AND_WALES));
    this.scripts =
        scriptsOf(partnership).stream().filter(script -> !leftOut.contains(script)).toList();
    scripts.forEach(this::addLines);
  }

  /** Returns the partnership's own cases, and every later script that begins in the past. */
  private List<JsonNode> scriptsOf(PartnershipId partnership) {
    String id = partnership.value();
    Stream<JsonNode> cases =
        Stream.concat(
            DemoDataFiles.read(id).valueStream(),
            itemsOf(partnership, "fictional").flatMap(own -> own.path("cases").valueStream()));
    Stream<JsonNode> later =
        Stream.of(
                itemsOf(partnership, "audits"),
                backgroundOf(partnership),
                DemoDataFiles.read("learning").path(id).valueStream(),
                DemoDataFiles.read("reports").path("records").path(id).valueStream())
            .flatMap(Function.identity());
    Stream<JsonNode> inquorate =
        partnership.equals(DemoInquorateMeeting.CLERK.partnership())
            ? DemoInquorateMeeting.firstScripts(clock.instant()).valueStream()
            : Stream.empty();
    return Stream.of(cases, later.filter(this::beginsInPast), inquorate)
        .flatMap(Function.identity())
        .toList();
  }

  /**
   * Returns the scripts for closed cases and ordinary meetings, on which no other script relies.
   */
  static Stream<JsonNode> backgroundOf(PartnershipId partnership) {
    return Stream.concat(DemoDecisions.of(partnership), itemsOf(partnership, "meetings"));
  }

  private static Stream<JsonNode> itemsOf(PartnershipId partnership, String file) {
    return DemoDataFiles.itemsOf(partnership, DemoDataFiles.read(file)).stream();
  }

  private boolean beginsInPast(JsonNode script) {
    return writtenTime(script.path("lines").path(0)).flatMap(dates::pastTime).isPresent();
  }

  private static Optional<String> writtenTime(JsonNode line) {
    return Optional.ofNullable(line.has("when") ? line.get("when") : line.get("happened"))
        .map(JsonNode::asText);
  }

  private void addLines(JsonNode script) {
    Optional<Instant> time = Optional.empty();
    for (int index = 0; index < script.path("lines").size(); index++) {
      Optional<String> written = writtenTime(script.path("lines").get(index));
      if (written.isPresent()) {
        time = dates.pastTime(written.get());
      }
      lines.add(new Line(script, index, time));
    }
  }

  /** Puts the clock back to before the first line, when the partnership was set up. */
  void begin() {
    lines.stream()
        .flatMap(line -> line.time().stream())
        .min(Comparator.naturalOrder())
        .ifPresent(first -> clock.putBackTo(first.minus(SETTING_UP)));
  }

  @Override
  public DemoScriptDates dates() {
    return dates;
  }

  @Override
  public void at(String when, Runnable work) {
    otherWork.add(new Step(dates.pastTime(when), work));
  }

  /** Does everything, and returns to the present. Returns why anything stopped early. */
  List<String> play(Function<DemoScriptDates, DemoScriptRunner> newRunner) {
    IdentityHashMap<JsonNode, DemoScriptRunner> running = new IdentityHashMap<>();
    scripts.forEach(script -> running.put(script, newRunner.apply(dates)));
    List<String> stoppedEarly = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (Line line : lines) {
      steps.add(new Step(line.time(), () -> run(line, running).ifPresent(stoppedEarly::add)));
    }
    steps.addAll(otherWork);
    steps.sort(Comparator.comparing(step -> step.time().orElse(Instant.MAX)));
    Instant free = Instant.MIN;
    for (Step step : steps) {
      if (step.time().isEmpty()) {
        clock.returnToPresent();
      } else {
        Instant time = step.time().get();
        clock.putBackTo((time.isAfter(free) ? time : free).plus(BETWEEN_LINES));
      }
      try {
        step.work().run();
      } catch (IllegalStateException | NoSuchElementException e) {
        stoppedEarly.add("the work of " + clock.instant() + ": " + e.getMessage());
      }
      free = clock.instant();
    }
    clock.returnToPresent();
    played.addAll(scripts);
    return stoppedEarly;
  }

  /** Runs a line unless its script has stopped. Returns the reason if it stops the script. */
  private static Optional<String> run(
      Line line, IdentityHashMap<JsonNode, DemoScriptRunner> running) {
    DemoScriptRunner runner = running.get(line.script());
    try {
      if (runner != null) {
        runner.runOnTime(line.content(), line.index() + 1);
      }
      return Optional.empty();
    } catch (IllegalStateException e) {
      running.remove(line.script());
      return Optional.of(line.script().path("what").asText() + ": " + e.getMessage());
    }
  }

  boolean hasPlayed(JsonNode script) {
    return played.contains(script);
  }
}
