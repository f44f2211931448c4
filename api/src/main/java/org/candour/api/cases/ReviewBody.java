package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.problem.ReasonBody;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.FindingBody;
import org.candour.engine.progress.Closed;
import org.candour.engine.progress.ReviewStanding;
import org.candour.pathway.CriteriaTest;
import org.candour.time.When;

/**
 * A review within a case: its criteria tests with their sub-conditions, its steps and the possible
 * next acts.
 *
 * @param framework the framework version it uses
 * @param opened when its referral was received
 * @param agency the referring agency
 * @param closed what ended the review, which may simply be its last step
 * @param prohibits what is prohibited in this review for such a case
 */
public record ReviewBody(
    String review,
    TypeBody type,
    int framework,
    When opened,
    String agency,
    List<TestBody> tests,
    List<StepBody> steps,
    List<OfferBody> next,
    Optional<ClosedBody> closed,
    List<ReasonBody> prohibits) {

  /** The step that ended a review, and its outcome. */
  public record ClosedBody(String step, String outcome, When when, RuleBody rule) {
    static ClosedBody of(Closed closed) {
      return new ClosedBody(
          closed.by().id(), closed.outcome(), closed.when(), RuleBody.of(closed.rule()));
    }
  }

  /** The review type as defined by the framework. */
  public record TypeBody(String id, String name, RuleBody rule) {}

  /** A criteria test and its result. Tests inform a decision but do not make it. */
  public record TestBody(
      RuleBody rule, String name, CriteriaTest.Strength strength, FindingBody finding) {
    static TestBody of(ReviewStanding.TestReport report) {
      return new TestBody(
          RuleBody.of(report.test().rule()),
          report.test().name(),
          report.test().strength(),
          FindingBody.of(report.finding()));
    }
  }

  public static ReviewBody of(ReviewStanding review) {
    return new ReviewBody(
        review.review(),
        new TypeBody(review.type().id(), review.type().name(), RuleBody.of(review.type().rule())),
        review.version(),
        review.opened(),
        review.agency(),
        review.tests().stream().map(TestBody::of).toList(),
        review.steps().stream().map(StepBody::of).toList(),
        review.offers().stream().map(OfferBody::of).toList(),
        review.ended().map(ClosedBody::of),
        ReasonBody.all(review.prohibited()));
  }
}
