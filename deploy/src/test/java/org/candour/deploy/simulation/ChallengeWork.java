package org.candour.deploy.simulation;

import java.util.List;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.engine.challenges.PanelView;
import org.candour.engine.challenges.VisibleChallenge;

/** Answers the scrutineer, as the card on a case's overview does. */
record ChallengeWork(Visit visit) {
  String answer() {
    List<VisibleChallenge> open =
        visit.view().challenges().stream()
            .filter(VisibleChallenge::canAnswer)
            .filter(
                shown -> shown.challenge().isDisagreement() == visit.task().answersDisagreement())
            .toList();
    if (open.isEmpty()) {
      throw new Attempts.Refusal("The case shows no challenge to answer.");
    }
    open.forEach(
        shown ->
            visit.execute(
                new ScrutinyCommand.AnswerChallenge(shown.challenge().sequence(), Answers.TEXT)));
    return "answered";
  }

  /**
   * Has the business unit record that the national Panel disagrees, if the policy has no step for
   * that.
   */
  static boolean recordPanelDisagreement(Scene scene) {
    CaseState state = scene.state();
    return scene.withAny(
        PanelView.recordable(state.file().journal(), state.file().frameworks(), state.assessment())
            .stream(),
        review ->
            scene.execute(
                new ScrutinyCommand.RecordPanelDisagreement(review.review(), Answers.TEXT)));
  }
}
