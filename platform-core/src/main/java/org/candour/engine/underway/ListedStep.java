package org.candour.engine.underway;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepPrerequisites;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.MissingFacts;

/**
 * A step that can be entered as already done.
 *
 * @param needsDate whether its date or outcome matters, so that it cannot be ticked off with the
 *     rest of its stage
 * @param outcomes those to choose from; empty if none is asked for
 * @param questions what else is asked about it
 */
public record ListedStep(
    Step step, boolean ofCase, boolean needsDate, List<Option> outcomes, List<Field> questions) {
  static final String REVIEW = "review-1";

  public ListedStep {
    outcomes = List.copyOf(outcomes);
    questions = List.copyOf(questions);
  }

  /** Returns the field that a refusal of its date names. */
  public String dateField() {
    return (ofCase ? "case-step-" : "step-") + step.id();
  }

  public String outcomeField() {
    return "outcome-" + dateField();
  }

  public String answerField(String question) {
    return "answer-" + dateField() + "_" + question;
  }

  public boolean is(PastStep past) {
    return past.ofCase() == ofCase && past.step().equals(step.id());
  }

  String reviewId() {
    return ofCase ? ReviewType.OF_CASE : REVIEW;
  }

  ReviewStatus pathwayIn(Assessment assessment) {
    return assessment.review(reviewId()).orElseThrow();
  }

  String quoted() {
    return "“" + step.doneName() + "”";
  }

  JournalEvent event(Optional<String> outcome, Map<String, Value> answers) {
    if (step instanceof Step.Decision) {
      return new DecisionEvent.DecisionMade(
          reviewId(),
          step.id(),
          outcome.orElseThrow(),
          answers,
          Optional.empty(),
          Optional.empty());
    }
    return step instanceof Step.Endorsement
        ? new DecisionEvent.EndorsementGiven(reviewId(), step.id(), outcome.orElseThrow(), answers)
        : new ProgressEvent.StepDone(reviewId(), step.id(), Optional.empty(), outcome, answers);
  }

  /** Whether the outcomes of earlier steps lead elsewhere. */
  boolean isRuledOut(Assessment assessment) {
    ReviewStatus review = pathwayIn(assessment);
    return new StepPrerequisites(id -> review.step(id).orElseThrow()).to(step).closed()
        || review
            .closed()
            .filter(
                ending ->
                    !ending.stillAllows(step)
                        && ending
                            .by()
                            .filter(last -> review.type().precedes(last.id(), step.id()))
                            .isPresent())
            .isPresent();
  }

  /** Whether the case needs it, or did until a decision overtook it. */
  boolean applies(Assessment assessment) {
    ReviewStatus review = pathwayIn(assessment);
    StepStatus status = review.step(step.id()).orElseThrow();
    boolean lapsed =
        !status.waitsFor().isEmpty()
            && (step.guard().neededUntil().isPresent() || review.closed().isPresent());
    return !isRuledOut(assessment) && (status.state() != StepStatus.State.NOT_ASKED || lapsed);
  }

  /** Whether it is known to apply, and so can be taken as done with the rest of its stage. */
  public boolean canBeTicked(Assessment assessment) {
    return !needsDate && applies(assessment) && MissingFacts.of(step, assessment.facts()).isEmpty();
  }
}
