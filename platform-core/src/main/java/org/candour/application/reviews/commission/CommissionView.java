package org.candour.application.reviews.commission;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;

/**
 * The reviewers and costs of a case, as one user may see them.
 *
 * @param reviews the reviews that have, or now need, a reviewer
 * @param link the invitation link for a reviewer who has just been appointed, if it must be passed
 *     on
 */
public record CommissionView(
    CaseView caseView, List<OfReview> reviews, Optional<IssuedInvitationLink> link) {
  public CommissionView {
    reviews = List.copyOf(reviews);
  }

  /** The state of a reviewer's appointment. */
  public enum Standing {
    /** Has not yet accepted the invitation, and so has no access. */
    INVITED,
    ACTIVE,
    ENDED
  }

  /** A present or former reviewer. The person is empty if their invitation was withdrawn. */
  public record Reviewer(
      Commission.Engagement engagement,
      Optional<PersonId> person,
      String name,
      Standing standing) {}

  /**
   * One review.
   *
   * @param role the name of the reviewer's post
   * @param ownReview whether the user is its reviewer
   * @param commissions whether the user may record candidates and appoint one
   */
  public record OfReview(
      ReviewStatus review,
      Step.Obligation step,
      String role,
      Commission commission,
      List<Reviewer> reviewers,
      boolean ownReview,
      boolean commissions) {
    public OfReview {
      reviewers = List.copyOf(reviewers);
    }

    public String id() {
      return review.review();
    }

    public Optional<StepStatus> stepStatus() {
      return review.step(step.id());
    }

    public boolean isLive() {
      return review.ended().isEmpty();
    }

    public boolean isVacant() {
      return reviewers.stream().allMatch(reviewer -> reviewer.standing() == Standing.ENDED);
    }

    /** Whether the reader of the case may add a candidate or appoint one now. */
    public boolean canAppoint(CaseView view) {
      return commissions && isWritable(view) && isLive();
    }

    public boolean canSendRequest(CaseView view) {
      return canAppoint(view) && view.reads(id()) && (!isVacant() || isUnnamed());
    }

    public boolean canReply(CaseView view) {
      return ownReview && !view.caller().closed();
    }

    /** Whether the step was completed without naming the reviewer. */
    public boolean isUnnamed() {
      return reviewers.isEmpty()
          && !awaitsInvitation()
          && stepStatus().flatMap(StepStatus::met).isPresent();
    }

    /** Whether the reviewer was appointed outside the service, and has yet to be given access. */
    public boolean awaitsInvitation() {
      return reviewers.isEmpty() && stepStatus().filter(StepStatus::doneOutside).isPresent();
    }

    /** Returns the open steps that the quotes or the costs have opened. */
    public List<Step> stepsOpenedByFigures() {
      return review.steps().stream()
          .filter(status -> status.state() == StepStatus.State.OPEN)
          .map(StepStatus::step)
          .filter(Step::concernsCosts)
          .toList();
    }
  }

  /** Whether the reader records costs, ends appointments and withdraws entries. */
  public boolean canManage() {
    return caseView.caller().canManageCases();
  }

  /** Like {@link #canManage}, for the reader of a case, if it can still be changed. */
  public static boolean canChange(CaseView view) {
    return view.caller().canManageCases() && isWritable(view);
  }

  private static boolean isWritable(CaseView view) {
    return !view.caller().closed()
        && view.erased().isEmpty()
        && view.assessment().mistake().isEmpty();
  }

  public Optional<OfReview> review(String id) {
    return reviews.stream().filter(review -> review.id().equals(id)).findFirst();
  }

  /** Returns whether a user's view of a case has any review with a reviewer to show or appoint. */
  public static boolean appliesTo(CaseView view) {
    return view.assessment().reviews().stream().anyMatch(review -> appliesTo(view, review));
  }

  static boolean appliesTo(CaseView view, ReviewStatus review) {
    Optional<StepStatus> status =
        review.type().appointingStep().flatMap(step -> review.step(step.id()));
    return status.isPresent()
        && (status.get().state() == StepStatus.State.OPEN
            || status.get().state() == StepStatus.State.MET
            || view.history().stream()
                .anyMatch(
                    entry ->
                        entry.event() instanceof CommissionEvent event
                            && event.review().equals(review.review())));
  }
}
