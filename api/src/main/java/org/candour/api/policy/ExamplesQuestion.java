package org.candour.api.policy;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.config.review.DraftQuestion;
import org.candour.engine.validation.Strictness;
import org.jspecify.annotations.Nullable;

/**
 * Asks a client whether a draft's failing examples may be rewritten. Only API version 2027-01-02 is
 * not asked: any {@code answer} from it rewrites them.
 */
record ExamplesQuestion(Strictness strictness) {
  static final String ID = "examples";

  private static final String YES = "yes";
  private static final String NO = "no";

  /** Returns the question, if the client is asked and some examples would change. */
  Optional<DraftReviewResponse.QuestionResponse> about(int examples) {
    if (!isAsked() || examples == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new DraftReviewResponse.QuestionResponse(
            ID,
            "Bring the examples up to date?",
            List.of(),
            List.of(new DraftQuestion.Choice(YES, "Yes"), new DraftQuestion.Choice(NO, "No")),
            Optional.empty(),
            true));
  }

  /** Whether the examples may be rewritten, given the client's answer if it sent one. */
  boolean allowsRepair(DraftQuestion.@Nullable Answer answer) {
    if (!isAsked()) {
      return true;
    }
    String choice = answer == null ? "" : answer.choice();
    if (!List.of(YES, NO, "").contains(choice)) {
      throw InvalidRequestException.of("answers", "Answer “examples” with “yes” or “no”.");
    }
    return choice.equals(YES);
  }

  private boolean isAsked() {
    return strictness != Strictness.RELEASE_1_2;
  }
}
