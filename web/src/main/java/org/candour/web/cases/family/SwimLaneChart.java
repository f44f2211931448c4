package org.candour.web.cases.family;

import java.time.LocalDate;
import java.time.Month;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.domain.time.PartialDate;

/**
 * A chart of the chronology with one lane for each agency. Horizontal positions are percentages, so
 * that text keeps its size at any width.
 *
 * @param axis the y at which the lanes end and the months are written
 * @param gap the time without a sighting, if there is one
 * @param incident the x of the incident; empty if it is not known
 */
public record SwimLaneChart(
    int axis, List<Tick> ticks, List<Lane> lanes, List<Band> gap, String incident) {
  private static final double LEFT = 18;
  private static final double RIGHT = 93;
  private static final int TOP = 34;
  private static final int LANE_HEIGHT = 41;
  private static final int STACK_STEP = 27;
  private static final int MAX_STACK = 4;
  private static final int MAX_TICKS = 10;
  private static final int MAX_NAME_LENGTH = 22;

  /** The width of a numbered marker when the chart is at its narrowest. */
  private static final double MARKER_WIDTH = 3;

  private static final List<Integer> MONTHS_PER_TICK = List.of(1, 2, 3, 6, 12, 24, 60, 120, 360);

  public record Tick(String x, String label) {}

  /** A shaded period. Its label ends at the incident, because the band may be narrower. */
  public record Band(String x, String width, String label) {}

  /** One agency's events. Its name may take two lines. */
  public record Lane(List<String> name, int y, List<Marker> markers) {}

  /**
   * An event.
   *
   * @param seen {@code seen}, {@code unseen} or {@code unstated}
   * @param number its number among the key events; 0 for a plain dot
   */
  public record Marker(String x, int y, String seen, int number) {}

  private record Scale(LocalDate start, LocalDate end) {
    double x(LocalDate day) {
      return LEFT
          + (RIGHT - LEFT)
              * ChronoUnit.DAYS.between(start, day)
              / Math.max(1, ChronoUnit.DAYS.between(start, end));
    }
  }

  /** Returns the chart, or empty if no event has a date. */
  static Optional<SwimLaneChart> of(
      CaseChronology chronology, ToIntFunction<ChronologyEvent> numbers) {
    List<LocalDate> days =
        chronology.events().stream()
            .flatMap(event -> event.day().stream())
            .map(PartialDate::first)
            .collect(Collectors.toCollection(ArrayList::new));
    if (days.isEmpty()) {
      return Optional.empty();
    }
    chronology.incident().ifPresent(days::add);
    Scale scale = new Scale(Collections.min(days).withDayOfMonth(1), Collections.max(days));
    List<Lane> lanes = new ArrayList<>();
    int top = TOP;
    for (List<ChronologyEvent> events : chronology.byAgency().values()) {
      Lane lane = lane(events, top + LANE_HEIGHT / 2, scale, numbers);
      lanes.add(lane);
      top +=
          LANE_HEIGHT
              + lane.markers().stream().mapToInt(Marker::y).max().orElse(lane.y())
              - lane.y();
    }
    return Optional.of(
        new SwimLaneChart(
            top,
            ticks(scale),
            lanes,
            chronology.gap().stream()
                .map(
                    gap ->
                        new Band(
                            percent(scale.x(gap.from())),
                            percent(scale.x(gap.to()) - scale.x(gap.from())),
                            "No recorded sighting for " + gap.length()))
                .toList(),
            chronology.incident().map(day -> percent(scale.x(day))).orElse("")));
  }

  /** Numbered markers that would overlap are stacked. Dots in the same place are drawn once. */
  private static Lane lane(
      List<ChronologyEvent> events, int y, Scale scale, ToIntFunction<ChronologyEvent> numbers) {
    Set<Marker> markers = new LinkedHashSet<>();
    double[] freeFrom = new double[MAX_STACK];
    for (ChronologyEvent event : events) {
      if (event.day().isPresent()) {
        double x = scale.x(event.day().get().first());
        int level =
            IntStream.range(0, MAX_STACK)
                .filter(each -> freeFrom[each] <= x)
                .findFirst()
                .orElse(-1);
        if (event.isKey() && level >= 0) {
          freeFrom[level] = x + MARKER_WIDTH;
          markers.add(
              new Marker(
                  percent(x), y + STACK_STEP * level, seen(event), numbers.applyAsInt(event)));
        } else {
          markers.add(new Marker(percent(x), y, seen(event), 0));
        }
      }
    }
    return new Lane(
        wrap(events.get(0).agencyName()),
        y,
        markers.stream().sorted(Comparator.comparingInt(Marker::number)).toList());
  }

  static String seen(ChronologyEvent event) {
    return event.seen().map(yes -> yes ? "seen" : "unseen").orElse("unstated");
  }

  private static List<String> wrap(String name) {
    int space = name.lastIndexOf(' ', MAX_NAME_LENGTH);
    return name.length() <= MAX_NAME_LENGTH || space < 0
        ? List.of(shorten(name))
        : List.of(name.substring(0, space), shorten(name.substring(space + 1)));
  }

  private static String shorten(String line) {
    return line.length() <= MAX_NAME_LENGTH ? line : line.substring(0, MAX_NAME_LENGTH - 1) + "…";
  }

  private static List<Tick> ticks(Scale scale) {
    long months = ChronoUnit.MONTHS.between(scale.start(), scale.end());
    int step =
        MONTHS_PER_TICK.stream()
            .filter(each -> months / each < MAX_TICKS)
            .findFirst()
            .orElse(Collections.max(MONTHS_PER_TICK));
    List<Tick> ticks = new ArrayList<>();
    for (LocalDate month = scale.start();
        !month.isAfter(scale.end());
        month = month.plusMonths(1)) {
      if ((12 * month.getYear() + month.getMonthValue() - 1) % step == 0) {
        String monthPattern =
            ticks.isEmpty() || month.getMonth() == Month.JANUARY ? "MMM yyyy" : "MMM";
        String pattern = step >= 12 ? "yyyy" : monthPattern;
        ticks.add(
            new Tick(
                percent(scale.x(month)),
                DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(month)));
      }
    }
    return ticks;
  }

  private static String percent(double value) {
    return String.format(Locale.ROOT, "%.1f%%", value);
  }

  public int height() {
    return axis + 26;
  }
}
