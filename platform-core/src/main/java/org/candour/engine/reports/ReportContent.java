package org.candour.engine.reports;

import java.util.List;
import java.util.function.Predicate;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;

/** Finds the sections of a review's report that are still empty, for its validator and its page. */
public record ReportContent(
    ReportTemplate template, ReportStatus status, ReviewAnswers answers, ActionPlan plan) {

  /** Returns the required sections that are empty. */
  public List<ReportTemplate.Section> missing() {
    return template.sections().stream()
        .filter(section -> !section.optional() && isEmpty(section))
        .toList();
  }

  public boolean isEmpty(ReportTemplate.Section section) {
    return !hasText(section) && (section.needsText() || !hasTables(section));
  }

  /**
   * Whether a section has text that was saved in the report or recorded with a decision. What the
   * referral and the agencies said is material for that text, and proves nothing about the report.
   */
  public boolean isWritten(ReportTemplate.Section section) {
    return hasText(section, answer -> answer.origin() == ReviewAnswer.Origin.DECISION);
  }

  /** Returns the actions that the report lists. */
  public List<ActionStatus> actions() {
    ReviewStatus review = answers.review();
    return plan.actions().stream()
        .filter(action -> action.review().equals(review.review()))
        .filter(
            action -> action.step().map(step -> template.drawsOn(review.type(), step)).orElse(true))
        .toList();
  }

  private boolean hasText(ReportTemplate.Section section) {
    return hasText(section, answer -> true);
  }

  private boolean hasText(ReportTemplate.Section section, Predicate<ReviewAnswer> counts) {
    return status
        .savedText(section.id())
        .map(saved -> !(saved instanceof Value.Nil))
        .orElseGet(
            () ->
                answers.in(section, template).stream()
                    .filter(ReviewAnswer::isNarrative)
                    .anyMatch(counts));
  }

  private boolean hasTables(ReportTemplate.Section section) {
    return section.shows().stream()
            .anyMatch(listing -> listing != ReportTemplate.Listing.ACTIONS || !actions().isEmpty())
        || answers.in(section, template).stream().anyMatch(answer -> !answer.isNarrative());
  }
}
