package org.candour.application.reporting.board;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * Finds what each late review is waiting for, for both Overview and the board paper.
 *
 * @param tasks the open tasks of the late cases, by the id of their case
 */
record LateProgress(
    RequestContext request, ReviewSummaries summaries, Map<String, List<Task>> tasks) {
  static LateProgress read(RequestContext request, ReviewSummaries summaries, LateList late) {
    List<String> cases =
        late.items().stream()
            .flatMap(item -> reviewOf(item, summaries).stream())
            .filter(row -> !row.imported())
            .map(ReviewSummary::subject)
            .distinct()
            .toList();

    return new LateProgress(request, summaries, PartnershipTasks.of(request).inCases(cases));
  }

  /**
   * Empty for work that is not a review or an item of business. A task that is not late could give
   * away the outcome, so it is left out for a reader who cannot open the case.
   */
  Optional<ReviewProgressWords> of(LateItem item) {
    return reviewOf(item, summaries)
        .map(
            review ->
                new ReviewProgressWords(
                    request.framework(),
                    review,
                    summaries.canSee(review),
                    ready(review),
                    summaries.day(),
                    Resubmissions.of(review, request, summaries),
                    pausedSteps(review)))
        .map(words -> words.withoutUnreached(item))
        .map(words -> item.path().isPresent() ? words : words.onlyListedIn(item));
  }

  private Set<String> pausedSteps(ReviewSummary review) {
    return tasks.getOrDefault(review.subject(), List.of()).stream()
        .filter(task -> task.isPaused() && task.concerns(review.review()))
        .filter(task -> summaries.canOpen(review))
        .map(Task::step)
        .collect(Collectors.toSet());
  }

  private List<Task> ready(ReviewSummary review) {
    return tasks.getOrDefault(review.subject(), List.of()).stream()
        .filter(task -> task.concerns(review.review()) && canBeDone(task))
        .toList();
  }

  /** Chasing and booking ahead only stand in for work that another task names. */
  private boolean canBeDone(Task task) {
    return task.unqueued().isCurrent(request.now())
        && !task.rank().awaitsInputs()
        && task.kind() != Task.Kind.CHASE
        && task.kind() != Task.Kind.BOOK_AHEAD;
  }

  /** Returns the review or item of business that is late. */
  private static Optional<ReviewSummary> reviewOf(LateItem item, ReviewSummaries summaries) {
    if (item.kind() != LateItem.Kind.REVIEW && item.kind() != LateItem.Kind.BUSINESS) {
      return Optional.empty();
    }
    return summaries.includingConflicts().stream()
        .filter(
            row ->
                row.imported()
                    ? row.subject().equals(item.id())
                    : row.reference().equals(item.reference()) && row.review().equals(item.id()))
        .findFirst();
  }
}
