package org.candour.web.common.challenges;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.QuestionControls;

/** Takes the answer to a challenge, from any form that shows its card. */
public record ChallengeAnswerForm(
    CaseService cases, TenantUser user, String reference, boolean hasMailServer) {
  /** Followed by a challenge's sequence number, the field for its answer. */
  static final String FIELD = "challenge-";

  private static final String BUTTON = "answer";

  /** Follows the sequence number in the value of the button that decides again. */
  private static final String AGAIN = "-again";

  /** Whether the user pressed "Send answer". */
  public static boolean isSent(FormData data) {
    return !data.text(BUTTON).isEmpty();
  }

  /** Whether the user pressed "Decide again". */
  private static boolean decidesAgain(FormData data) {
    return data.text(BUTTON).endsWith(AGAIN);
  }

  /** An answer is final, so no other button sends or discards it. */
  public static List<FieldError> unsent(FormData data) {
    return data.after(FIELD).stream()
        .filter(number -> !data.is(BUTTON, number))
        .map(FIELD::concat)
        .filter(field -> !data.text(field).isEmpty())
        .map(field -> FieldError.input(field, "Send your answer to the challenge, or delete it"))
        .toList();
  }

  /** Records the answer, and passes on the words that confirm it. */
  public Response submit(FormFlow flow, FormData data, Function<FlashMessage, Response> next) {
    long challenge = QuestionControls.numberOrZero(data.text(BUTTON).replace(AGAIN, ""));
    Control<String> answer =
        Control.narrative(FIELD + challenge, "Your answer").required("Enter your answer");
    return flow.controls(answer)
        .refusalAt("text", answer.name())
        .submit(
            data,
            options ->
                cases.execute(
                    user,
                    reference,
                    decidesAgain(data)
                        ? new ScrutinyCommand.DecideAgain(challenge, answer.get(data))
                        : new ScrutinyCommand.AnswerChallenge(challenge, answer.get(data)),
                    options),
            (CaseView answered) -> next.apply(confirmation(data, challenge)));
  }

  private FlashMessage confirmation(FormData data, long challenge) {
    boolean untold = cases.cannotTellOfAnswer(user, reference, challenge, hasMailServer);
    if (decidesAgain(data)) {
      return untold ? FlashMessage.DECISION_REOPENED_NOT_EMAILED : FlashMessage.DECISION_REOPENED;
    }
    return untold ? FlashMessage.CHALLENGE_ANSWERED_NOT_EMAILED : FlashMessage.CHALLENGE_ANSWERED;
  }
}
