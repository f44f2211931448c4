package org.candour.web.meetings;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.Challenge;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;

/**
 * A scrutineer's unanswered challenge, as shown to the decision makers.
 *
 * @param href the URL for answering it
 * @param answers whether the user may answer it
 */
public record ChallengeView(String since, String text, String href, boolean answers) {

  /**
   * Whether the user may answer a challenge: the business unit, or a user with a decision to take.
   */
  public static boolean mayAnswer(CaseView view) {
    return Challenge.canAnswer(view);
  }

  /** Returns the unanswered challenges of a case. */
  public static List<ChallengeView> unanswered(CaseView view) {
    return of(
        Challenge.unanswered(view.history()),
        view.caller(),
        view.reference(),
        Challenge.canAnswer(view));
  }

  /** Maps the challenges of a case. */
  public static List<ChallengeView> of(
      List<Challenge> all, Caller caller, String reference, boolean answers) {
    return all.stream()
        .map(
            challenge ->
                new ChallengeView(
                    LondonTime.format(challenge.since().day()),
                    challenge.text().isEmpty() ? "This text has been erased." : challenge.text(),
                    CaseHeader.url(caller, reference) + "/scrutiny",
                    answers))
        .toList();
  }
}
