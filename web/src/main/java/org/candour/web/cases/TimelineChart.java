package org.candour.web.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;

/**
 * The geometry of the timeline chart, in SVG view box units.
 *
 * @param shades the non-working days
 * @param ticks the date labels along the top
 */
public record TimelineChart(
    int width,
    int height,
    int top,
    int bottom,
    List<Shade> shades,
    List<Tick> ticks,
    List<TimelineBar> bars,
    int todayX,
    String today,
    String todayAnchor) {
  static final int LABELS = 330;
  static final int WIDTH = 1100;
  static final int TOP = 44;
  static final int ROW = 66;
  private static final int BELOW = 34;

  /** A shaded band of non-working days. */
  public record Shade(int x, int width) {}

  /** A date label along the top. */
  public record Tick(int x, String text) {}

  public int plotHeight() {
    return bottom - top;
  }

  /** Returns the y coordinate of the labels below the plot. */
  public int belowPlot() {
    return bottom + 20;
  }

  static TimelineChart of(
      List<Milestone> milestones, LocalDate today, Optional<WorkingCalendar> calendar) {
    TimelineScale scale = TimelineScale.over(milestones, today);
    int bottom = TOP + milestones.size() * ROW;
    return new TimelineChart(
        WIDTH,
        bottom + BELOW,
        TOP,
        bottom,
        calendar.filter(c -> scale.showsDays()).map(c -> shades(scale, c)).orElse(List.of()),
        scale.ticks().stream()
            .map(d -> new Tick(scale.x(d), TimelineScale.formatShort(d)))
            .toList(),
        IntStream.range(0, milestones.size())
            .mapToObj(i -> TimelineBar.of(milestones.get(i), scale, TOP + i * ROW, today))
            .toList(),
        scale.x(today),
        "Today, " + LondonTime.format(today),
        anchor(scale.x(today)));
  }

  private static List<Shade> shades(TimelineScale scale, WorkingCalendar calendar) {
    Stream<LocalDate> days = scale.first().datesUntil(scale.last().plusDays(1));
    return days.filter(d -> !calendar.isWorkingDay(d))
        .map(d -> new Shade(scale.x(d), scale.x(d.plusDays(1)) - scale.x(d)))
        .toList();
  }

  /** Returns the SVG text anchor that keeps a label away from the nearest edge. */
  private static String anchor(int x) {
    if (x > WIDTH - 90) {
      return "end";
    }
    return x < LABELS + 90 ? "start" : "middle";
  }
}
