package org.candour.deploy.simulation;

import java.util.List;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.engine.challenges.VisibleChallenge;

/** Answers the scrutineer, as the card on a case's overview does. */
record ChallengeWork(Visit visit) {
  String answer() {
    List<VisibleChallenge> open =
        visit.view().challenges().stream().filter(VisibleChallenge::canAnswer).toList();
    if (open.isEmpty()) {
      throw new Attempts.Refusal("The case shows no challenge to answer.");
    }
    open.forEach(
        shown ->
            visit.execute(
                new ScrutinyCommand.AnswerChallenge(shown.challenge().sequence(), Answers.TEXT)));
    return "answered";
  }
}
