package org.candour.web.common.challenges;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.web.common.Urls;

/**
 * View model of the challenges that a page shows.
 *
 * @param action the URL at which challenges are raised and answered
 * @param canRaise whether the reader can raise one
 */
public record ChallengeList(String action, boolean canRaise, List<ChallengeCard> cards) {
  public static final ChallengeList NONE = new ChallengeList("", false, List.of());

  public static ChallengeList of(CaseView view) {
    return of(view.challenges(), view.caller(), view.reference(), view.names());
  }

  public static ChallengeList of(
      List<VisibleChallenge> challenges,
      Caller caller,
      String reference,
      Map<String, String> names) {
    return new ChallengeList(
        Urls.inPartnership(caller, "cases", reference, "scrutiny"),
        caller.scrutineer() && !caller.closed(),
        challenges.stream()
            .map(
                visible ->
                    new ChallengeCard(
                        visible.challenge(), visible.canAnswer(), visible.canDecideAgain(), names))
            .toList());
  }

  /** Returns those that a step waits for, and the answers that its owner should read. */
  public static ChallengeList atStep(CaseView view, String review, String step) {
    return view.assessment()
        .stepDefinition(review, step)
        .map(found -> of(view).where(challenge -> challenge.concerns(review, found)))
        .orElse(NONE);
  }

  public ChallengeList unanswered() {
    return where(Challenge::isOpen);
  }

  public ChallengeList where(Predicate<Challenge> condition) {
    return new ChallengeList(
        action, canRaise, cards.stream().filter(card -> condition.test(card.challenge())).toList());
  }
}
