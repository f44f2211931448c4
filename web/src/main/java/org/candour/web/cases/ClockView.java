package org.candour.web.cases;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.StatutoryClock;

/**
 * The statutory clock, drawn as a bar with local deadlines marked below it. Horizontal positions
 * are percentages, so the text keeps its size at any width.
 *
 * @param overdue whether a binding due date has passed
 * @param nationalLimit the day on which the bar ends, if an earlier local date is due; else empty
 * @param labelsFit whether the marks can be drawn side by side; otherwise they are listed
 * @param workings how the due date was calculated
 */
public record ClockView(
    String headline,
    boolean overdue,
    String caption,
    String due,
    String nationalLimit,
    List<Cell> cells,
    List<Marker> marks,
    boolean labelsFit,
    DeadlineView workings) {
  private static final int MOST_CELLS = 31;
  private static final int MOST_NUMBERED = 20;
  private static final double GAP = 0.006;

  /** The share of the bar that one character of a label takes, at the narrowest width drawn. */
  private static final double CHARACTER = 0.0125;

  /**
   * One rectangle of the bar.
   *
   * @param fill the CSS class of its colour
   * @param number its day number; empty if it has none
   */
  public record Cell(String x, String width, String middle, String fill, String number) {}

  /**
   * A marked date.
   *
   * @param tickEnd where its tick meets its label
   * @param labelX the centre of its label, which is moved aside if it would overlap another
   */
  public record Marker(String label, String day, String x, String tickEnd, String labelX) {}

  public static ClockView of(StatutoryClock clock, Instant now) {
    return of(clock, Optional.empty(), now);
  }

  /** Leads with the policy's own deadline, if there is one before the clock ends. */
  public static ClockView of(StatutoryClock clock, Optional<Instant> localDueBefore, Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    boolean overdue = clock.passed() && !clock.deadline().target();
    return new ClockView(
        clock.headline(),
        overdue,
        clock.caption(),
        CaseDates.full(localDueBefore.map(LondonTime::lastDay).orElse(clock.due()), today),
        localDueBefore.isPresent() ? CaseDates.full(clock.due(), today) : "",
        cells(clock, overdue),
        markers(clock.marks()),
        clock.marks().stream().mapToDouble(ClockView::width).sum() <= 1,
        DeadlineView.of(clock.deadline(), now));
  }

  private static List<Cell> cells(StatutoryClock clock, boolean overdue) {
    int count = clock.length() <= MOST_CELLS ? clock.length() : 1;
    boolean daily = clock.unit() != StatutoryClock.Unit.MONTH && count == clock.length();
    double pitch = (1 + GAP) / count;
    List<Cell> cells = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      double x = i * pitch;
      double width = pitch - GAP;
      if (daily) {
        String number = count <= MOST_NUMBERED ? Integer.toString(i + 1) : "";
        cells.add(cell(x, width, dayFill(i + 1, clock, overdue), number));
      } else {
        cells.add(cell(x, width, "f-rest", ""));
        double filled = Math.min(width, Math.max(clock.elapsed(), GAP) - x);
        if (filled > 0) {
          cells.add(cell(x, filled, overdue ? "f-red" : "f-navy", ""));
        }
      }
    }
    return cells;
  }

  private static String dayFill(int day, StatutoryClock clock, boolean overdue) {
    if (overdue && day == clock.length()) {
      return "f-red";
    }
    if (day == clock.position()) {
      return "f-navy";
    }
    return day < clock.position() ? "f-sky" : "f-rest";
  }

  private static Cell cell(double x, double width, String fill, String number) {
    return new Cell(percent(x), percent(width), percent(x + width / 2), fill, number);
  }

  /** Pushes labels apart from the left, then back inside the bar from the right. */
  private static List<Marker> markers(List<StatutoryClock.Mark> marks) {
    double[] centres = new double[marks.size()];
    double edge = 0;
    for (int i = 0; i < centres.length; i++) {
      double half = width(marks.get(i)) / 2;
      centres[i] = Math.max(marks.get(i).offset(), edge + half);
      edge = centres[i] + half;
    }
    edge = 1;
    for (int i = centres.length - 1; i >= 0; i--) {
      double half = width(marks.get(i)) / 2;
      centres[i] = Math.min(centres[i], edge - half);
      edge = centres[i] - half;
    }
    return IntStream.range(0, centres.length)
        .mapToObj(
            i ->
                new Marker(
                    marks.get(i).label(),
                    CaseDates.dayAndMonth(marks.get(i).day()),
                    percent(marks.get(i).offset()),
                    percent(tickEnd(marks.get(i), centres[i])),
                    percent(centres[i])))
        .toList();
  }

  /** A tick is upright unless its label has moved from under it. */
  private static double tickEnd(StatutoryClock.Mark mark, double centre) {
    double half = width(mark) / 2;
    return Math.max(centre - half, Math.min(centre + half, mark.offset()));
  }

  private static double width(StatutoryClock.Mark mark) {
    return Math.max(mark.label().length(), "28 Jan".length()) * CHARACTER;
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(Math.round(share * 10_000), 2) + "%";
  }
}
