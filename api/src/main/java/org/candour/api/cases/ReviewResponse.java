package org.candour.api.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.StepTarget;
import org.candour.domain.criteria.Finding;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SkippedWork;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.tasks.VisibleTask;

/**
 * A review within a case: its criteria tests with their sub-conditions, its steps and the possible
 * next acts.
 *
 * @param name what the caller calls it, which follows its outcome if they may know that
 * @param framework the framework version it uses
 * @param opened when its referral was received
 * @param agency the referring agency
 * @param closed what ended the review, which may simply be its last step
 * @param prohibits what is prohibited in this review for such a case
 * @param warnings the policy's warnings about its referral
 * @param nationalDeadline the national Panel's date, if a late referral has made it earlier than
 *     the local one
 * @param progress its stage, outcome and clock; empty unless the caller reads it in full
 */
public record ReviewResponse(
    String review,
    TypeResponse type,
    String name,
    int framework,
    EventTime opened,
    String agency,
    List<TestResponse> tests,
    List<StepResponse> steps,
    List<OfferResponse> next,
    Optional<ClosedResponse> closed,
    List<ReasonResponse> prohibits,
    List<String> warnings,
    Optional<NationalDeadlineResponse> nationalDeadline,
    List<DelayResponse> delays,
    Optional<String> delayReason,
    Optional<Map<String, LocalDate>> targets,
    Optional<ProgressResponse> progress) {

  /** The national date beside the local one. */
  public record NationalDeadlineResponse(
      LocalDate due, LocalDate localDue, LocalDate countedFrom, String words) {
    static NationalDeadlineResponse of(NationalDeadline national) {
      return new NationalDeadlineResponse(
          national.due(), national.localDue(), national.start(), national.message());
    }
  }

  /**
   * The step that ended a review, and its outcome. No step ends one that is replaced or was opened
   * by mistake.
   */
  public record ClosedResponse(String step, String outcome, EventTime when, RuleResponse rule) {
    static ClosedResponse of(ReviewEnding closed) {
      return new ClosedResponse(
          closed.by().map(Step::id).orElse(""),
          closed.outcome(),
          closed.when(),
          RuleResponse.of(closed.rule()));
    }
  }

  /** The review type as defined by the framework. */
  public record TypeResponse(String id, String name, RuleResponse rule) {}

  /** A criteria test and its result. Tests inform a decision but do not make it. */
  public record TestResponse(
      RuleResponse rule, String name, WeightedCriterion.Strength strength, Finding finding) {
    static TestResponse of(ReviewStatus.TestReport report) {
      return new TestResponse(
          RuleResponse.of(report.test().rule()),
          report.test().name(),
          report.test().strength(),
          report.finding());
    }
  }

  public static ReviewResponse of(ReviewStatus review, CaseView view) {
    boolean reads = view.reads(review.review()) && view.toDeclare().isEmpty();
    SkippedWork skipped = view.skippedWork(review);
    return new ReviewResponse(
        review.review(),
        new TypeResponse(
            review.type().id(), review.type().name(), RuleResponse.of(review.type().rule())),
        ReviewName.of(review),
        review.version(),
        review.opened(),
        review.agency(),
        review.tests().stream().map(TestResponse::of).toList(),
        review.steps().stream()
            .map(step -> StepResponse.of(step, skipped.reasonFor(step)))
            .toList(),
        review.offers().stream().map(offer -> OfferResponse.of(offer, skipped)).toList(),
        review.ended().map(ClosedResponse::of),
        ReasonResponse.all(review.prohibited()),
        view.referralWarnings(review),
        view.nationalDeadline(review).map(NationalDeadlineResponse::of),
        reads ? review.delays().stream().map(DelayResponse::of).toList() : List.of(),
        review.delay().filter(open -> reads).flatMap(open -> view.delayReason(review)),
        Optional.of(StepTarget.daysIn(view, review)).filter(days -> !days.isEmpty()),
        reads
            ? Optional.of(
                ProgressResponse.of(
                    ReviewProgress.of(review, view.assessment().about()),
                    ReviewName.called(review),
                    VisibleTask.nextIn(review.review(), view.tasks(), view.assessment().about())))
            : Optional.empty());
  }
}
