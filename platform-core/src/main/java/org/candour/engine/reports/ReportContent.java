package org.candour.engine.reports;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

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
    if (!questions(section).isEmpty()) {
      return status.savedText(section.id()).isEmpty() || !hasText(section);
    }
    return !hasText(section) && (section.needsText() || !hasTables(section));
  }

  /**
   * Returns the required questions that the policy leaves to this section, unless an integration
   * answered them at their step. Text drafted from other answers does not answer them.
   */
  public List<PathwayQuestion> questions(ReportTemplate.Section section) {
    return answers.review().steps().stream()
        .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
        .flatMap(this::leftToReport)
        .filter(question -> section.answers().contains(question.field().id()))
        .filter(question -> answers.to(question.field().id(), template).findAny().isEmpty())
        .toList();
  }

  private Stream<PathwayQuestion> leftToReport(StepStatus step) {
    return step.step().questions().stream()
        .filter(question -> question.isAnsweredInReport() && question.rule().isPresent())
        .filter(question -> question.concerns(step.outcome().orElse(""), answers.facts()))
        .filter(
            question ->
                !question.prefill().equals(Optional.of(Prefill.ABSENT_AGENCIES)) || lacksReturn());
  }

  private boolean lacksReturn() {
    ReviewType type = answers.review().type();
    return answers.review().steps().stream()
        .filter(step -> type.asksForReturn(step.step()) && template.drawsOn(type, step.step().id()))
        .anyMatch(step -> !step.byAgency().keySet().containsAll(step.agencies()));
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
