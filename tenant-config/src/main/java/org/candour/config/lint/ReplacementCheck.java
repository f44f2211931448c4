package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;

/** Finds a {@code replaced by} or {@code done with} that would silently drop a requirement. */
final class ReplacementCheck implements SemanticChecks.StepCheck {
  private static final String REPLACED_BY = "replaced by";
  private static final String DONE_WITH = "done with";
  private static final String SAME_AS = "same as";

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (step instanceof Step.Obligation duty
        && (duty.isReplaced() || duty.doneWith().isPresent())) {
      String key =
          step.sameAs().map(other -> SAME_AS).orElse(step.isReplaced() ? REPLACED_BY : DONE_WITH);
      conflict(review, duty).ifPresent(with -> found.conflict(key, with));
    }
    for (PathwayQuestion question : step.questions()) {
      conflict(review, question)
          .ifPresent(with -> found.in("asks." + question.field().id()).conflict(REPLACED_BY, with));
    }
    step.sameAs()
        .flatMap(id -> framework.ofCase().flatMap(duties -> duties.step(id)))
        .flatMap(other -> sameAsConflict(review, step, other))
        .ifPresent(with -> found.conflict(SAME_AS, with));
  }

  /** An entry for either duty must be enough for the other, and no step may lose a prerequisite. */
  private static Optional<String> sameAsConflict(ReviewType review, Step step, Step other) {
    if (review.steps().stream().anyMatch(later -> review.precedes(step.id(), later.id()))) {
      return Optional.of("a duty that another step waits for");
    }
    return ownEntryNeeded((Step.Obligation) step).or(() -> ownEntryNeeded((Step.Obligation) other));
  }

  private static Optional<String> conflict(ReviewType review, PathwayQuestion question) {
    if (!question.isAsked() && question.isDocument()) {
      return Optional.of("takes: document");
    }
    boolean hasSection =
        review.report().map(ReportTemplate::sections).orElse(List.of()).stream()
            .anyMatch(
                section ->
                    !section.optional() && section.answers().contains(question.field().id()));
    return question.isAnsweredInReport() && !hasSection
        ? Optional.of("a question that no required section of the report is drafted from")
        : Optional.empty();
  }

  private static Optional<String> conflict(ReviewType review, Step.Obligation duty) {
    if (!duty.items().equals(StepItems.NONE) || duty.recurrence().isPresent()) {
      return Optional.of("a duty that is repeated or fills a list");
    }
    if (duty.byReferral()
        || duty.meetingTask().isPresent()
        || duty.publishes().isPresent()
        || duty.requests().isPresent()
        || duty.appoints().isPresent()) {
      return Optional.of("a duty that other work completes");
    }
    if (duty.isReplaced()) {
      return duty.doneWith()
          .map(other -> DONE_WITH)
          .or(() -> duty.limits().stream().findFirst().map(limit -> "a time limit"));
    }
    return ownEntryNeeded(duty)
        .or(
            () ->
                duty.doneWith()
                    .flatMap(review::step)
                    .filter(other -> other.isReplaced() || other.doneWith().isPresent())
                    .map(other -> "a step that no one is asked to do"));
  }

  /** Says why another step's entry cannot complete a duty. */
  private static Optional<String> ownEntryNeeded(Step.Obligation duty) {
    if (duty.owner() instanceof Owner.ByAgency) {
      return Optional.of("who: " + duty.owner().name());
    }
    if (!duty.answers().isEmpty()
        || duty.askedQuestions().stream().anyMatch(ask -> ask.rule().isPresent())) {
      return Optional.of("a duty that needs an answer");
    }
    return Optional.empty();
  }
}
