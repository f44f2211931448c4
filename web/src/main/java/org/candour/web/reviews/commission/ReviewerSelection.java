package org.candour.web.reviews.commission;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.QuestionControls;

/**
 * The action that the query of the reviewer panel selects, and what it applies to.
 *
 * @param entry the sequence number of a candidate or request, or the id of an appointment
 */
record ReviewerSelection(
    ReviewerAction action, CommissionView view, CommissionView.OfReview review, String entry) {

  /** Whether its entry exists, and its form is for this user. */
  boolean isAvailable() {
    return switch (action) {
      case CANDIDATE, REQUEST -> review.commissions();
      case APPOINT -> review.commissions() && candidate().isPresent();
      case INVITE -> view.canManage() && review.awaitsInvitation();
      case END -> view.canManage() && reviewer().isPresent();
      case BUDGET, COST -> view.canManage();
      case REPLY -> review.ownReview() && request().isPresent();
    };
  }

  long sequence() {
    return QuestionControls.numberOrZero(entry);
  }

  Optional<Candidate> candidate() {
    return review.commission().candidate(sequence());
  }

  Optional<Commission.Request> request() {
    return review.commission().request(sequence());
  }

  Optional<CommissionView.Reviewer> reviewer() {
    return review.reviewers().stream()
        .filter(reviewer -> reviewer.engagement().appointed().appointment().equals(entry))
        .findFirst();
  }

  /** Returns the policy's questions about each candidate. */
  List<PathwayQuestion> criteria() {
    return Candidate.criteria(review.step(), view.caseView().assessment().facts());
  }

  Page layout() {
    return CaseHeader.subpage(view.caseView(), action.heading());
  }

  FormFrame frame() {
    CaseView caseView = view.caseView();
    return new FormFrame(
        ReviewName.of(review.review()) + ", " + caseView.reference(),
        action.heading(),
        action.url(caseView, review.id(), entry),
        ReviewerPanel.url(view));
  }
}
