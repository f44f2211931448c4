package org.candour.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates the reasons for dissent, which any decision at a meeting may have. */
final class DissentValidator {
  private static final Field REASONS =
      new Field(
          DecisionEvent.DISSENT,
          "Reasons for dissent",
          Optional.empty(),
          FieldKind.NARRATIVE,
          List.of(),
          true);

  private DissentValidator() {}

  /** Validates them, and returns the other answers, which are to the step's own questions. */
  static Map<String, Value> validate(JournalEvent decision, ValidationResult result) {
    Map<String, Value> answers = new HashMap<>(decision.answers());
    Value reasons = answers.remove(DecisionEvent.DISSENT);
    if (reasons != null) {
      result.addViolation(REASONS.validate(reasons));
      if (decision.basedOnSitting().stream()
          .flatMap(sitting -> sitting.votes().stream())
          .noneMatch(vote -> vote.ballot() == Ballot.NO)) {
        result.addViolation(
            Reason.input(DecisionEvent.DISSENT, "Select who disagreed, or remove their reasons."));
      }
    }
    return answers;
  }
}
