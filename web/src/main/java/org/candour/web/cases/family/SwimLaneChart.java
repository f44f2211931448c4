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
import org.candour.application.cases.family.SubjectChronology;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.SeenSubjects;

/**
 * A chart of the chronology with one lane for each agency, below one for each subject if there are
 * several. Horizontal positions are percentages, so that text keeps its size at any width.
 *
 * @param axis the y at which the lanes end and the months are written
 * @param gap each subject's time without a sighting
 * @param milestones each subject's incident and death, where the date is known
 */
public record SwimLaneChart(
    int axis, List<Tick> ticks, List<Lane> lanes, List<Band> gap, List<Milestone> milestones) {
  private static final int SUBJECT_HEIGHT = 56;
  private static final int SUBJECT_LINE = 42;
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
  public record Band(String x, String width, String end, int top, int height, String label) {}

  /** A vertical line, with its label's baseline at {@code y}. */
  public record Milestone(String x, int top, int bottom, int y, String label) {}

  /** One agency's events, or one subject's sightings. Its name may take two lines. */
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
    for (SubjectChronology subject : chronology.subjects()) {
      subject.incident().ifPresent(days::add);
      subject.death().ifPresent(days::add);
    }
    Scale scale = new Scale(Collections.min(days).withDayOfMonth(1), Collections.max(days));
    List<Lane> lanes = new ArrayList<>();
    boolean several = chronology.seen().several();
    int top = several ? SUBJECT_HEIGHT * chronology.subjects().size() : TOP;
    for (List<ChronologyEvent> events : chronology.byAgency().values()) {
      Lane lane = lane(events, top + LANE_HEIGHT / 2, scale, numbers, chronology.seen());
      lanes.add(lane);
      top +=
          LANE_HEIGHT
              + lane.markers().stream().mapToInt(Marker::y).max().orElse(lane.y())
              - lane.y();
    }
    List<Band> gaps = new ArrayList<>();
    List<Milestone> milestones = new ArrayList<>();
    int height = several ? SUBJECT_HEIGHT - 4 : top;
    for (int index = 0; index < chronology.subjects().size(); index++) {
      SubjectChronology subject = chronology.subjects().get(index);
      int y = SUBJECT_HEIGHT * index;
      if (several) {
        lanes.add(index, sightings(chronology, subject, y + SUBJECT_LINE, scale));
      }
      subject.gap().ifPresent(gap -> gaps.add(band(gap, y, height, scale)));
      subject
          .incident()
          .ifPresent(
              day ->
                  milestones.add(
                      new Milestone(percent(scale.x(day)), y, y + height, y + 15, "Incident")));
      // A death is marked lower down, so that it does not cross the label of a recent incident.
      subject
          .death()
          .ifPresent(
              day ->
                  milestones.add(
                      new Milestone(percent(scale.x(day)), y + 19, y + height, y + 32, "Died")));
    }
    return Optional.of(new SwimLaneChart(top, ticks(scale), lanes, gaps, milestones));
  }

  private static Band band(SubjectChronology.Gap gap, int top, int height, Scale scale) {
    return new Band(
        percent(scale.x(gap.from())),
        percent(scale.x(gap.to()) - scale.x(gap.from())),
        percent(scale.x(gap.to())),
        top,
        height,
        (gap.doubtful() ? "No confirmed sighting for " : "No listed sighting for ") + gap.length());
  }

  /** Returns the lane of the days on which a subject was seen, or may have been. */
  private static Lane sightings(
      CaseChronology chronology, SubjectChronology subject, int y, Scale scale) {
    Set<Marker> markers = new LinkedHashSet<>();
    for (ChronologyEvent event : chronology.events()) {
      Optional<Boolean> seen = chronology.seen().saw(event.cells(), subject.member());
      if (seen.orElse(chronology.seen().isUnattributed(event.cells()))) {
        event
            .day()
            .ifPresent(
                day -> markers.add(new Marker(percent(scale.x(day.first())), y, style(seen), 0)));
      }
    }
    return new Lane(wrap(Sentence.capitalise(subject.name())), y, List.copyOf(markers));
  }

  /** Numbered markers that would overlap are stacked. Dots in the same place are drawn once. */
  private static Lane lane(
      List<ChronologyEvent> events,
      int y,
      Scale scale,
      ToIntFunction<ChronologyEvent> numbers,
      SeenSubjects subjects) {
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
                  percent(x),
                  y + STACK_STEP * level,
                  seen(event, subjects),
                  numbers.applyAsInt(event)));
        } else {
          markers.add(new Marker(percent(x), y, seen(event, subjects), 0));
        }
      }
    }
    return new Lane(
        wrap(events.get(0).agencyName()),
        y,
        markers.stream().sorted(Comparator.comparingInt(Marker::number)).toList());
  }

  /** Returns the style that says whether any present subject was, or may have been, seen. */
  static String seen(ChronologyEvent event, SeenSubjects subjects) {
    return style(
        event
            .seen()
            .map(
                yes ->
                    subjects.labels().keySet().stream()
                        .anyMatch(member -> subjects.saw(event.cells(), member).orElse(yes))));
  }

  private static String style(Optional<Boolean> seen) {
    return seen.map(yes -> yes ? "seen" : "unseen").orElse("unstated");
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
