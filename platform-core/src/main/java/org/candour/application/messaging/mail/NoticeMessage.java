package org.candour.application.messaging.mail;

import java.util.Optional;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;

/**
 * What a notice says. Its preview and the email to every kind of recipient take their text from
 * here, so that the sender has read what is sent.
 */
public record NoticeMessage(ReviewStatus review, Step step) {
  /**
   * Returns the policy's wording if it has one. A notice carries no pack, so it never says that
   * papers were sent.
   */
  public String text() {
    if (step instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.PAPERS).isPresent()) {
      return "A case is coming to a meeting.";
    }
    return Sentence.withFullStop(
        review
            .type()
            .mails(step.id())
            .notice()
            .or(this::outcomeForReferrer)
            .or(
                () ->
                    decision()
                        .map(
                            made ->
                                Sentence.capitalise(made.original().step().owner().displayText())
                                    + " has reached a decision"))
            .orElse(step.doneName()));
  }

  /**
   * Gives the outcome only to the referrer, whose letter has it too, and only if the notice follows
   * the decision. An outcome that an approver could still send back is not given.
   */
  private Optional<String> outcomeForReferrer() {
    boolean onlyReferrer =
        step instanceof Step.Obligation duty
            && !duty.recipients().isEmpty()
            && duty.recipients().stream().allMatch(Owner.WhoeverReferred.class::isInstance);
    return ReviewOutcome.of(review)
        .filter(
            outcome ->
                onlyReferrer && review.type().precedes(outcome.decision().step().id(), step.id()))
        .map(
            outcome ->
                awaitsApproval(outcome)
                    ? "A decision has been made on your referral"
                    : "The outcome of your referral is “" + outcome.label() + "”");
  }

  /** An approval that waits for this notice is an appeal, which needs the outcome. */
  private boolean awaitsApproval(ReviewOutcome outcome) {
    return review.steps().stream()
        .anyMatch(
            status ->
                status.step() instanceof Step.Endorsement approval
                    && approval.of().equals(outcome.decision().step().id())
                    && !status.isDone()
                    && !review.type().precedes(step.id(), approval.id()));
  }

  /** Returns the decision that a notice to the agencies involved directly follows. */
  Optional<StepStatus> decision() {
    boolean toAgencies =
        step instanceof Step.Obligation duty
            && duty.recipients().stream().anyMatch(Owner.ByAgency.class::isInstance);
    return step.guard().after().stream()
        .flatMap(after -> review.step(after.step()).stream())
        .filter(
            earlier ->
                toAgencies && earlier.step() instanceof Step.Decision && earlier.met().isPresent())
        .findFirst();
  }
}
