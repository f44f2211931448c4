package org.candour.web.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.LiveReviews;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;

/**
 * The sentences at the top of the home page.
 *
 * @param headline what matters most today
 * @param detail what follows from it; may be empty
 * @param anyLate whether the list of late work has anything in it
 */
public record HomeSummary(String headline, String detail, boolean anyLate) {
  static HomeSummary of(HomeToday view) {
    return view.late().map(late -> partnership(late, view)).orElseGet(() -> personal(view));
  }

  private static HomeSummary partnership(LateCounts late, HomeToday view) {
    boolean overdue = late.count(Task.Standing.OVERDUE) > 0;
    return new HomeSummary(
        late.headline(),
        TaskLine.join(" ", overdue ? "" : nextLimit(view), late.remainder()),
        overdue || !late.remainder().isEmpty());
  }

  private static String nextLimit(HomeToday view) {
    return view.reviews().rows().stream()
        .filter(review -> review.clock().filter(reading -> !reading.passed()).isPresent())
        .min(Comparator.comparing(review -> firstLimit(review, view.now())))
        .map(review -> limit(review, view))
        .orElse("");
  }

  private static Instant firstLimit(LiveReviews.Review review, Instant now) {
    return review
        .localDueBefore()
        .filter(due -> !DueDates.hasPassed(due, now))
        .orElse(review.clock().orElseThrow().clock().dueBefore());
  }

  private static String limit(LiveReviews.Review review, HomeToday view) {
    ClockSnapshot clock = review.clock().orElseThrow().clock();
    LocalDate today = LondonTime.dayOf(view.now());
    LocalDate first = LondonTime.lastDay(firstLimit(review, view.now()));
    return TaskLine.about(review.subject(), review.reference(), view.caller())
        + ": "
        + Sentence.uncapitalise(clock.caption())
        + " "
        + relativeDay(first, today)
        + (first.isBefore(clock.due())
            ? " (national limit: " + CaseDates.full(clock.due(), today) + ")."
            : ".");
  }

  private static String relativeDay(LocalDate day, LocalDate today) {
    if (day.equals(today)) {
      return "today";
    }
    return day.equals(today.plusDays(1)) ? "tomorrow" : "on " + CaseDates.full(day, today);
  }

  private static HomeSummary personal(HomeToday view) {
    long tasks = view.tasks().total();
    boolean overdue = view.tasks().rows().stream().anyMatch(task -> task.timing().overdue());
    String count =
        "You have "
            + TaskCounts.describe(tasks, view.tasks().more())
            + (overdue
                ? Plural.choose(tasks, ", which is overdue", ", including overdue work")
                : "");
    return new HomeSummary(
        tasks == 0 && !view.owedToFamily().isEmpty() ? "You are the contact for a family" : count,
        view.nextMeeting()
            .filter(next -> !next.meeting().startsAt().start().isBefore(view.now()))
            .map(
                next ->
                    "Your next meeting is on " + MeetingCard.when(next.meeting(), view.now()) + ".")
            .orElse(""),
        false);
  }
}
