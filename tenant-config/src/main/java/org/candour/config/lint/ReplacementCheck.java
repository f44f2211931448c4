package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;

/** Finds a {@code replaced by} or {@code done with} that would silently drop a requirement. */
final class ReplacementCheck implements SemanticChecks.Check {
  private static final String REPLACED_BY = "replaced by";
  private static final String DONE_WITH = "done with";
  private static final String SAME_AS = "same as";

  @Override
  public Stream<Violation> of(Framework framework) {
    return Stream.concat(
        StepTraversal.each(framework, ReplacementCheck::check),
        StepTraversal.each(framework, (review, step) -> checkSameAs(framework, review, step)));
  }

  /** An entry for either duty must be enough for the other, and no step may lose a prerequisite. */
  private static Stream<Violation> checkSameAs(Framework framework, ReviewType review, Step step) {
    Optional<Step> other =
        step.sameAs().flatMap(id -> framework.ofCase().flatMap(duties -> duties.step(id)));
    if (other.isEmpty()) {
      return Stream.empty();
    }
    String path = StepTraversal.path(review, step);
    if (review.steps().stream().anyMatch(later -> review.precedes(step.id(), later.id()))) {
      return Stream.of(Violation.conflict(path, SAME_AS, "a duty that another step waits for"));
    }
    return Stream.of(step, other.get())
        .flatMap(duty -> ownEntryNeeded((Step.Obligation) duty).stream())
        .limit(1)
        .map(with -> Violation.conflict(path, SAME_AS, with));
  }

  private static Stream<Violation> check(ReviewType review, Step step) {
    String path = StepTraversal.path(review, step);
    Stream<Violation> ofQuestions =
        step.questions().stream()
            .flatMap(
                question ->
                    conflict(review, question)
                        .map(
                            with ->
                                Violation.conflict(
                                    path + ".asks." + question.field().id(), REPLACED_BY, with))
                        .stream());
    String key =
        step.sameAs().map(other -> SAME_AS).orElse(step.isReplaced() ? REPLACED_BY : DONE_WITH);
    Optional<String> conflict =
        step instanceof Step.Obligation duty && (duty.isReplaced() || duty.doneWith().isPresent())
            ? conflict(review, duty)
            : Optional.empty();
    return Stream.concat(
        conflict.map(with -> Violation.conflict(path, key, with)).stream(), ofQuestions);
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
