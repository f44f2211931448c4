package org.candour.application.reporting.late;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.late.LateItem.Standing;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.OwedTask;

/**
 * One task of a piece of late work. Only an action's name differs between readers.
 *
 * @param step the id of its step; empty for an action
 * @param name for an action, where it comes from
 * @param owner a post, a group or the policy's name for an agency
 * @param first its first due date or, if it has none, the day on which it arose
 * @param status its standing in words, with any new date
 * @param ofReview whether its date is the time limit of the review as a whole
 * @param national whether a national rule sets that date
 */
public record LateTask(
    String step,
    String name,
    String owner,
    Optional<LocalDate> first,
    Optional<DueDates> dates,
    boolean target,
    Standing standing,
    String status,
    boolean ofReview,
    boolean national) {

  /** Whether its date has passed or, without one, it has waited too long. */
  public boolean isBehind() {
    return standing == Standing.OVERDUE
        || standing == Standing.PAST_TARGET
        || standing == Standing.WAITING;
  }

  LateTask named(String other) {
    return new LateTask(
        step, other, owner, first, dates, target, standing, status, ofReview, national);
  }

  static LateTask of(OwedTask task, RequestContext request) {
    OwedTask.Timing timing = task.timing();
    Standing standing = standingOf(timing, request.now()).orElse(Standing.DELAYED);
    return new LateTask(
        task.step(),
        task.name(),
        task.owner().nameIn(request.framework()),
        Optional.of(timing.first()),
        timing.dates(),
        timing.kind() == OwedTask.Kind.TARGET,
        standing,
        status(standing, timing.dates(), "extended")
            + (timing.missed().isPresent() ? " after a missed deadline" : ""),
        task.ofReview(),
        timing.national());
  }

  /** Empty while the task is on course. */
  static Optional<Standing> standingOf(OwedTask.Timing timing, Instant now) {
    if (!timing.isBehind(now)) {
      return timing.isExtended() ? Optional.of(Standing.POSTPONED) : Optional.empty();
    }
    return Optional.of(
        switch (timing.kind()) {
          case DEADLINE -> Standing.OVERDUE;
          case TARGET -> Standing.PAST_TARGET;
          case UNDATED -> Standing.WAITING;
          case CHALLENGE -> Standing.CHALLENGED;
        });
  }

  /** Words a standing, given the verb for a date that has moved. */
  static String status(Standing standing, Optional<DueDates> dates, String verb) {
    Optional<String> moved =
        dates.filter(DueDates::isPostponed).map(due -> verb + " to " + Sentence.day(due.current()));
    String suffix = moved.map(", "::concat).orElse("");
    return switch (standing) {
      case OVERDUE -> "Overdue" + suffix;
      case DELAYED -> "Delayed";
      case PAST_TARGET -> "Past its target date" + suffix;
      case WAITING -> "Waiting, with no due date";
      case CHALLENGED -> "Awaiting a response";
      case AWAITING_SIGN_OFF -> "Reported as done, not signed off";
      case POSTPONED -> Sentence.capitalise(moved.orElseThrow());
      case DROPPED -> ActionSummary.Status.CLOSED.label();
    };
  }
}
