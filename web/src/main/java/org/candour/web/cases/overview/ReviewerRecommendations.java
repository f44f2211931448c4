package org.candour.web.cases.overview;

import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.engine.assessment.PlanProposals;
import org.candour.web.reviews.actions.ProposalUrls;

/**
 * The recommendations that a reviewer has proposed.
 *
 * @param addUrl the form for another; empty if the reader cannot add one
 * @param next what will adopt them, as a sentence
 */
public record ReviewerRecommendations(List<Line> lines, String addUrl, String next) {
  /** One proposal, with the URL for changing it if the reader can. */
  public record Line(String number, String text, String changeUrl) {}

  /** Empty if there are none, and it is too early to add one because there is no draft. */
  static Optional<ReviewerRecommendations> of(ProposalsView proposed, boolean hasDraft) {
    ProposalUrls urls = new ProposalUrls(proposed.view());
    List<Line> lines =
        proposed.recommendations().stream()
            .map(
                proposal ->
                    new Line(
                        ActionView.number(proposed.proposals().draftId(proposal)),
                        PlanProposals.textOf(proposal).displayText(),
                        proposed.canChange(proposal) ? urls.change(proposal) : ""))
            .toList();
    if (lines.isEmpty() && !(hasDraft && proposed.canRecommend())) {
      return Optional.empty();
    }
    return Optional.of(
        new ReviewerRecommendations(
            lines,
            proposed.canRecommend() ? urls.recommend(proposed.review().review()) : "",
            proposed
                .recommendationStep()
                .map(step -> "They join the action plan at “" + step.step().taskName() + "”.")
                .orElse("The business unit will adopt them or remove them.")));
  }
}
