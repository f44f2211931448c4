package org.candour.web.cases.steps;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReviewRecord;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.form.AnswerLine;

/**
 * A decision or recommendation that a later step responds to, as far as the reader may see it.
 *
 * @param made when it was made and by whom
 * @param answers the reasons and other answers recorded with it
 */
public record EarlierDecision(String name, String outcome, String made, List<AnswerLine> answers) {

  /** Returns the decision that an endorsement is on, or those that a decision directly follows. */
  public static List<EarlierDecision> answeredBy(CaseView view, ReviewStatus review, String step) {
    return review.type().step(step).stream()
        .flatMap(EarlierDecision::earlierSteps)
        .distinct()
        .flatMap(id -> review.step(id).stream())
        .filter(earlier -> earlier.step() instanceof Step.Decision)
        .filter(earlier -> earlier.outcomeLabel().isPresent() && earlier.met().isPresent())
        .map(earlier -> of(view, review, earlier))
        .toList();
  }

  private static Stream<String> earlierSteps(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      return Stream.of(endorsement.of());
    }
    return step instanceof Step.Decision
        ? Stream.concat(step.guard().after().stream(), step.guard().either().stream())
            .map(StepGuard.After::step)
        : Stream.empty();
  }

  private static EarlierDecision of(CaseView view, ReviewStatus review, StepStatus decision) {
    return new EarlierDecision(
        decision.step().name(),
        decision.outcomeLabel().orElseThrow(),
        "Made on "
            + LondonTime.format(decision.met().orElseThrow().day())
            + decision
                .takenBy(view.assessment().facts())
                .map(by -> " by " + by.displayText())
                .orElse("")
            + ".",
        ReviewRecord.current(view, review).answers(decision).stream()
            .map(answer -> new AnswerLine(answer.field().label(), answer.text()))
            .toList());
  }
}
