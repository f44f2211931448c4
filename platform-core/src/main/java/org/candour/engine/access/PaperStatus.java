package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Paper;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The status of a review's paper for one person.
 *
 * @param review the review id
 * @param drawnFrom descriptions of the steps that its answers come from
 * @param seenBy descriptions of who may see it; empty if the framework does not say
 * @param draftUntil the step until which it is a draft; empty if it is not a draft
 * @param against the reasons why this person may not see it; empty if they may
 */
public record PaperStatus(
    String review,
    Paper paper,
    List<String> drawnFrom,
    List<String> seenBy,
    Optional<String> draftUntil,
    List<Reason> against) {
  public PaperStatus {
    drawnFrom = List.copyOf(drawnFrom);
    seenBy = List.copyOf(seenBy);
    against = List.copyOf(against);
  }

  /**
   * Returns whether a paper is still a draft: the step that finalises it is incomplete and still
   * applies.
   */
  static boolean isDraft(ReviewStatus review, Paper paper) {
    return paper
        .draftUntil()
        .flatMap(review::step)
        .filter(step -> step.met().isEmpty() && step.state() != StepStatus.State.NOT_ASKED)
        .isPresent();
  }

  static PaperStatus of(ReviewStatus review, Paper paper, List<Reason> against) {
    return new PaperStatus(
        review.review(),
        paper,
        paper.drawnFrom().stream().map(step -> Paper.sourceName(step, review.type())).toList(),
        paper.seenBy().stream()
            .map(access -> access.displayText(step -> Paper.sourceName(step, review.type())))
            .toList(),
        paper
            .draftUntil()
            .filter(step -> isDraft(review, paper))
            .map(step -> Paper.sourceName(step, review.type())),
        against);
  }
}
