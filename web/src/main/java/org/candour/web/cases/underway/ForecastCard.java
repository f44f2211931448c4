package org.candour.web.cases.underway;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.underway.UnderWayCase;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.ClockView;
import org.candour.web.common.Link;

/**
 * Where the review would stand with the dates entered.
 *
 * @param clock the running clock, if any
 * @param firstLimit whether the first time limit was met; empty until then
 * @param similar the cases that seem to be about the same person
 * @param changed whether the user asked to add the review, but has not seen these deadlines yet
 */
public record ForecastCard(
    String headline,
    List<ClockView> clock,
    List<Line> lines,
    String firstLimit,
    List<Link> similar,
    String fingerprint,
    boolean changed) {

  /** Something that is still to do. Its date is empty if it has none. */
  public record Line(String name, String due, boolean overdue) {}

  static ForecastCard of(
      UnderWayCase preview, List<Link> similar, String fingerprint, boolean changed) {
    Instant now = preview.assessment().about();
    Optional<StatutoryClock> clock = ReviewProgress.of(preview.review(), now).clock();
    List<Line> lines = lines(preview, LondonTime.dayOf(now));
    return new ForecastCard(
        clock
            .map(StatutoryClock::headline)
            .orElse(lines.isEmpty() ? "Nothing is due" : "Still to do"),
        clock.map(running -> ClockView.of(running, now)).stream().toList(),
        lines,
        FirstLimit.of(preview.review()).flatMap(ForecastCard::describe).orElse(""),
        similar,
        fingerprint,
        changed);
  }

  private static List<Line> lines(UnderWayCase preview, LocalDate today) {
    List<StepDeadline> deadlines = preview.deadlines();
    return Stream.concat(
            deadlines.stream()
                .map(
                    due ->
                        new Line(
                            due.stepName(),
                            CaseDates.brief(due.day().orElseThrow(), today),
                            due.state() == StepDeadline.State.OVERDUE)),
            preview.tasks().stream()
                .filter(task -> deadlines.stream().noneMatch(due -> due.step().equals(task.step())))
                .map(task -> new Line(task.name(), "", false)))
        .distinct()
        .toList();
  }

  private static Optional<String> describe(FirstLimit limit) {
    String unit = limit.unit().name().toLowerCase(Locale.UK).replace('_', ' ');
    return limit
        .met()
        .map(
            met ->
                "The first deadline was %s: %s %d of %d."
                    .formatted(
                        met.day().isAfter(limit.due()) ? "missed" : "met",
                        unit,
                        met.used(),
                        limit.length()));
  }
}
