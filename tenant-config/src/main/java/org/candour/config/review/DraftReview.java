package org.candour.config.review;

import java.time.LocalDate;
import java.util.Map;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.UploadContext;
import org.candour.config.form.ParsedDraft;
import org.candour.config.repair.ExampleProblems;

/**
 * A draft whose examples have been run and repaired, with every question that is left for its
 * author.
 */
public record DraftReview(
    DraftComparison comparison, ExampleRepair repair, DraftQuestions questions) {

  /**
   * Runs the examples, which can take several seconds.
   *
   * @param since the date from which the draft is treated as in force
   */
  public static DraftReview of(DraftComparison comparison, String examples, LocalDate since) {
    ExampleRepair repair = ExampleRepair.of(comparison, examples, since);
    return new DraftReview(
        comparison, repair, DraftQuestions.about(comparison).withExamples(comparison, repair));
  }

  /**
   * Returns whether examples fail in a way that no question covers, so that they need editing as
   * text.
   */
  public boolean needsTextEditor() {
    ExampleProblems problems = repair.problems();
    return (!problems.frameworkErrors().isEmpty() || problems.failing().size() > problems.notRun())
        && questions.all().stream()
            .noneMatch(question -> question.kind() == DraftQuestion.Kind.EXAMPLES);
  }

  /** Returns the draft with the repairs and these valid answers applied. */
  public PolicyText apply(Map<String, DraftQuestion.Answer> answers) {
    PolicyText answered =
        questions.apply(new PolicyText(comparison.text().yaml(), repair.examples()), answers);
    boolean affectsExamples =
        !answered.text().equals(comparison.text().yaml())
            && questions.all().stream()
                .filter(
                    question ->
                        question.kind() == DraftQuestion.Kind.WORDING
                            || question.kind() == DraftQuestion.Kind.DROPPED_STEP)
                .anyMatch(question -> answers.containsKey(question.id()));
    return affectsExamples
        ? DraftComparison.of(
                comparison.base(), ParsedDraft.of(answered.text(), UploadContext.unknown()))
            .map(
                next ->
                    new PolicyText(
                        answered.text(),
                        ExampleRepair.of(
                                next, answered.examples(), repair.framework().inForceFrom())
                            .examples()))
            .orElse(answered)
        : answered;
  }
}
