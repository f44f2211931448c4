package org.candour.web.reviews.commission;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/** A reviewer's view of their own review: their tasks, and the written requests to them. */
public record WorkspacePanel(String id, String name, List<Item> tasks, List<RequestLine> requests) {
  /** A link, with a line about its status. The URL is empty if there is nothing to open. */
  public record Item(String name, String href, String status) {}

  static WorkspacePanel of(CaseView view, CommissionView.OfReview review) {
    String base = CaseHeader.url(view.caller(), view.reference());
    return new WorkspacePanel(
        review.id(),
        review.review().type().name(),
        review.review().steps().stream()
            .filter(step -> !step.isDone() && isReviewers(step.step(), review))
            .map(step -> task(base, review.id(), step))
            .toList(),
        RequestLine.all(view, review));
  }

  private static boolean isReviewers(Step step, CommissionView.OfReview review) {
    return step.owner() instanceof Owner.HolderOf holder
        && review.step().appoints().equals(Optional.of(holder.post()));
  }

  private static Item task(String base, String review, StepStatus step) {
    boolean open = step.state() != StepStatus.State.WAITS;
    String due =
        step.due().stream()
            .filter(StepDeadline::isOpen)
            .flatMap(deadline -> deadline.dueBefore().stream())
            .min(Comparator.naturalOrder())
            .map(before -> "Due " + LondonTime.format(LondonTime.lastDay(before)))
            .orElse("No due date");
    return new Item(
        step.step().taskName(),
        open ? base + Urls.of("task", review, step.step().id()) : "",
        open ? due : "Cannot start yet. " + due);
  }
}
