package org.candour.engine.cases;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates the reasons for dissent at a meeting, and a proposal that was not agreed. */
final class DissentValidator {
  private static final Field REASONS =
      Field.ofPersonal(DecisionEvent.DISSENT, "Reasons for dissent", FieldKind.NARRATIVE);

  private DissentValidator() {}

  /** Validates them, and returns the other answers, which are to the step's own questions. */
  static Map<String, Value> validate(JournalEvent decision, ValidationResult result) {
    Map<String, Value> answers = new HashMap<>(decision.answers());
    Value reasons = answers.remove(DecisionEvent.DISSENT);
    if (reasons != null) {
      result.addViolation(REASONS.validate(reasons));
      if (new Disagreement(answers, decision.basedOnSitting()).dissenters().isEmpty()) {
        result.addViolation(
            Reason.input(DecisionEvent.DISSENT, "Select who disagreed, or remove their reasons."));
      }
    }
    return answers;
  }

  /** A proposal decides nothing, so it may be incomplete, but what it says must be valid. */
  static void validateProposal(
      DecisionEvent event, Step.Decision step, CaseContext context, ValidationResult result) {
    Disagreement disagreement = Disagreement.in(event).orElseThrow();
    if (!disagreement.hasProposal()) {
      return;
    }
    result.addViolation(disagreement.reasons().flatMap(REASONS::validate));
    if (disagreement.option().filter(id -> step.option(id).isEmpty()).isPresent()) {
      result.addViolation(
          Reason.input("option", "Select one of the outcomes of “" + step.name() + "”."));
    }
    Map<String, Value> answers =
        new TreeMap<>(
            SkippedWorkValidator.validate(event, disagreement.proposedAnswers(), context, result));
    answers.remove(ReferralValidator.WHY);
    answers.forEach((id, value) -> result.addViolation(checkProposed(step, id, value)));
  }

  private static Optional<Reason> checkProposed(Step.Decision step, String id, Value value) {
    return step.questions().stream()
        .filter(question -> question.field().id().equals(id) && !question.isDocument())
        .findFirst()
        .map(question -> question.field().validate(value))
        .orElseGet(
            () -> Optional.of(Reason.input(id, "A proposal has no question called “" + id + "”.")));
  }
}
