package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.ProposalText;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.time.DueDates;
import org.candour.engine.assessment.AdoptingSteps;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.DueLabel;

/**
 * What is proposed in one review, on the Actions and learning tab.
 *
 * @param heading names the review if the case has several
 * @param recommend the URL for proposing a recommendation; empty if the user may not
 */
public record ProposalsPanel(String heading, List<Line> lines, String recommend) {
  /**
   * One proposal.
   *
   * @param next what will adopt it
   * @param started the actions on a recommendation that have not waited for it to be adopted
   * @param warnings why it needs attention
   * @param change the URL for changing or removing it; empty if the user may not
   * @param addAction the URL for adding an action to a recommendation; empty if the user may not
   */
  public record Line(
      ProposalText words,
      String next,
      List<ActionLine> started,
      List<DueLabel> warnings,
      String change,
      String addAction) {}

  /** Returns one for each review that has proposals, or whose reviewer can make the first. */
  static List<ProposalsPanel> of(CaseView view, List<ActionView> actions, LocalDate today) {
    return view.assessment().reviews().stream()
        .map(review -> of(ProposalsView.of(view, review), actions, today))
        .filter(panel -> !panel.lines().isEmpty() || !panel.recommend().isEmpty())
        .toList();
  }

  private static ProposalsPanel of(
      ProposalsView proposed, List<ActionView> actions, LocalDate today) {
    CaseView view = proposed.view();
    String review = proposed.review().review();
    List<Line> lines =
        proposed.proposals().ofReview(review).stream()
            .map(proposal -> line(proposed, proposal, actions, today))
            .toList();
    return new ProposalsPanel(
        "Proposed"
            + (view.assessment().reviews().size() > 1
                ? ": " + ReviewName.of(proposed.review())
                : ""),
        lines,
        proposed.canRecommend() && (!ActionView.canManagePlan(view) || !lines.isEmpty())
            ? new ProposalUrls(view).recommend(review)
            : "");
  }

  private static Line line(
      ProposalsView proposed, ProposalEvent proposal, List<ActionView> actions, LocalDate today) {
    CaseView view = proposed.view();
    Optional<StepStatus> step = new AdoptingSteps(proposed.review()).of(proposal);
    List<DueLabel> warnings = new ArrayList<>();
    if (proposal instanceof ProposalEvent.ActionProposed action
        && DueDates.hasPassed(action.dueOn(), today)) {
      warnings.add(DueLabel.attention("Needs a new date"));
    }
    if (step.isEmpty()) {
      warnings.add(DueLabel.attention("Not agreed"));
    }
    return new Line(
        ProposalText.of(proposal, proposed.proposals(), view),
        step.map(at -> "Waiting for “" + at.step().taskName() + "”.")
            .orElse("No step is left to agree it. The business unit must adopt it or remove it."),
        actions.stream()
            .filter(
                action ->
                    proposed
                        .proposals()
                        .addressedBy(action.action().action())
                        .equals(Optional.of(proposal)))
            .map(action -> ActionLine.of(action, today))
            .toList(),
        warnings,
        proposed.canChange(proposal) ? new ProposalUrls(view).change(proposal) : "",
        proposal instanceof ProposalEvent.RecommendationProposed && ActionView.canAddTo(view)
            ? ActionPlanPage.url(view) + "/add?recommendation=" + proposal.proposal()
            : "");
  }
}
