package org.candour.engine.access;

import java.util.List;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Decides who may read a review's report. It quotes the referral, the returns and the decision, so
 * it is only for full readers from whom none of those is withheld.
 */
public final class ReportAccess {

  private ReportAccess() {}

  /** Whether a person with this view of the case may read the report of one of its reviews. */
  public static boolean canRead(VisibleCase visible, ReviewStatus review) {
    return visible.toDeclare().isEmpty()
        && !visible.limited().contains(review.review())
        && isUnrestricted(review, visible.papers(), visible.hiddenSteps());
  }

  /** Whether neither a paper's audience nor a blind step keeps the report from a full reader. */
  public static boolean isUnrestricted(
      ReviewStatus review, List<PaperStatus> papers, List<HiddenStep> unseen) {
    return !quotesRestrictedPaper(review, papers)
        && unseen.stream().noneMatch(step -> step.review().equals(review.review()));
  }

  static boolean quotesRestrictedPaper(ReviewStatus review, List<PaperStatus> papers) {
    return papers.stream()
        .filter(paper -> paper.review().equals(review.review()))
        .filter(paper -> !paper.against().isEmpty())
        .flatMap(paper -> paper.paper().drawnFrom().stream())
        .anyMatch(step -> drawsOn(review.type(), step));
  }

  private static boolean drawsOn(ReviewType type, String step) {
    return type.report().filter(report -> report.drawsOn(type, step)).isPresent()
        || AuditReportTemplate.of(type)
            .filter(report -> report.step().id().equals(step))
            .isPresent();
  }
}
