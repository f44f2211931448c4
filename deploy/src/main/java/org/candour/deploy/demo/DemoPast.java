package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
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
 * merged by time. The cases are opened first, in the scripts' order, which numbers and lists them.
 */
final class DemoPast {
  private static final Duration SETTING_UP = Duration.ofDays(7);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(20);

  private final DemoClock clock;
  private final DemoScriptDates dates;
  private final List<JsonNode> scripts;
  private final List<Line> lines = new ArrayList<>();
  private final Set<JsonNode> played = new HashSet<>();

  /** A line of a script. Its time is empty if it belongs to today. */
  private record Line(JsonNode script, int index, Optional<Instant> time) {
    JsonNode content() {
      return script.path("lines").get(index);
    }

    boolean opensCase() {
      return index == 0 && (content().has("refer") || content().has("matter"));
    }
  }

  DemoPast(PartnershipId partnership, DemoClock clock) {
    this.clock = clock;
    this.dates =
        new DemoScriptDates(
            LondonTime.dayOf(clock.instant()), BankHolidays.of(BankHolidays.ENGLAND_AND_WALES));
    this.scripts = scriptsOf(partnership);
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
                itemsOf(partnership, "decisions"),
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

  /** Runs every line, and returns to the present. Returns why any script stopped early. */
  List<String> play(Function<DemoScriptDates, DemoScriptRunner> newRunner) {
    IdentityHashMap<JsonNode, DemoScriptRunner> running = new IdentityHashMap<>();
    scripts.forEach(script -> running.put(script, newRunner.apply(dates)));
    List<String> stoppedEarly = new ArrayList<>();
    Instant free = Instant.MIN;
    for (Line line : inOrder()) {
      DemoScriptRunner runner = running.get(line.script());
      if (runner == null) {
        continue;
      }
      if (line.time().isEmpty()) {
        clock.returnToPresent();
      } else if (line.opensCase()) {
        clock.putBackTo(line.time().get());
      } else {
        Instant time = line.time().get();
        free = (time.isAfter(free) ? time : free).plus(BETWEEN_LINES);
        clock.putBackTo(free);
      }
      try {
        runner.runOnTime(line.content(), line.index() + 1);
      } catch (IllegalStateException e) {
        stoppedEarly.add(line.script().path("what").asText() + ": " + e.getMessage());
        running.remove(line.script());
      }
    }
    clock.returnToPresent();
    played.addAll(scripts);
    return stoppedEarly;
  }

  private List<Line> inOrder() {
    Stream<Line> rest =
        lines.stream()
            .filter(line -> !line.opensCase())
            .sorted(Comparator.comparing(line -> line.time().orElse(Instant.MAX)));
    return Stream.concat(lines.stream().filter(Line::opensCase), rest).toList();
  }

  boolean hasPlayed(JsonNode script) {
    return played.contains(script);
  }
}
