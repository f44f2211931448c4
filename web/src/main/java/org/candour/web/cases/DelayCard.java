package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.web.common.Urls;

/**
 * View model of a review's open delay.
 *
 * @param deadline the time limit that is still running, if there is one
 * @param href where to change or end it; empty if the reader may not
 */
public record DelayCard(
    String heading,
    String reason,
    String since,
    String reviewBy,
    boolean reviewOverdue,
    List<Deadline> deadline,
    String href) {
  /** A time limit. {@code lateness} is empty until it has passed. */
  public record Deadline(String label, String day, String lateness) {
    static Deadline of(StatutoryClock clock) {
      boolean target = clock.deadline().target();
      String lateness = target ? "Past its target date" : "Overdue";
      return new Deadline(
          Sentence.capitalise(
              (clock.deadline().extendedFrom().isPresent() ? "extended " : "")
                  + (target ? "target" : "deadline")
                  + " (still applies)"),
          LondonTime.format(clock.due()),
          clock.passed() ? lateness : "");
    }
  }

  /** Returns one card, or none if the review is not delayed. */
  public static List<DelayCard> of(ReviewStatus review, CaseView view) {
    Instant now = view.assessment().about();
    return review
        .delay()
        .filter(delay -> view.reads(review.review()))
        .map(
            delay ->
                new DelayCard(
                    delay.statusText(),
                    view.delayReason(review)
                        .orElse(
                            view.isDelayReasonErased(review)
                                ? "The reason was erased."
                                : "No reason recorded."),
                    LondonTime.format(delay.since()),
                    delay.reviewBy().map(LondonTime::format).orElse("Not set"),
                    delay.reviewBy().filter(LondonTime.dayOf(now)::isAfter).isPresent(),
                    ReviewProgress.of(review, now).clock().map(Deadline::of).stream().toList(),
                    view.canDelay(review) ? url(view, review.review()) : ""))
        .stream()
        .toList();
  }

  public static String url(CaseView view, String review) {
    return CaseHeader.url(view) + Urls.of("reviews", review, "delay");
  }
}
