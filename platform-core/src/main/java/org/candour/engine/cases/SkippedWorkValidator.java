package org.candour.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SkippedWork;
import org.candour.engine.validation.ValidationResult;

/** Records the work that a decision skips, and validates the reasons. None is ever required. */
final class SkippedWorkValidator {
  private SkippedWorkValidator() {}

  /** Returns a decision with the steps that it skips, and any other event unchanged. */
  static JournalEvent withSkipped(JournalEvent event, CaseContext context) {
    if (event instanceof DecisionMade made) {
      return made.skipping(skipped(made, made.option(), context));
    }
    return event instanceof DisagreementSettled settled
        ? settled.skipping(skipped(settled, settled.option(), context))
        : event;
  }

  private static List<String> skipped(DecisionEvent event, String option, CaseContext context) {
    return context
        .assessment()
        .review(event.review())
        .filter(
            review ->
                review.type().step(event.step()).filter(step -> step.goesBack(option)).isEmpty())
        .map(
            review ->
                new SkippedWork(
                    review, context.caseFile().journal(), context.assessment().facts().meanings()))
        .filter(work -> !work.predatesService(context.happened()))
        .stream()
        .flatMap(work -> work.by(event.step()).stream())
        .map(reason -> reason.step().id())
        .toList();
  }

  /** Validates the reasons among a decision's answers, and returns the other answers. */
  static Map<String, Value> validate(
      DecisionEvent event,
      Map<String, Value> answers,
      CaseContext context,
      ValidationResult result) {
    Map<String, Value> others = new HashMap<>(answers);
    for (SkipReason reason : reasonsAt(event, context)) {
      Value given = others.remove(reason.key());
      if (given != null) {
        result.addViolation(validate(reason, given));
      }
    }
    return others;
  }

  static Optional<Reason> validate(SkipReason reason, Value given) {
    return given instanceof Value.Text text && !text.text().isBlank()
        ? reason.field().validate(given)
        : Optional.of(
            Reason.input(
                reason.key(), "Enter in words why “" + reason.work() + "” was not needed."));
  }

  /** Returns the reason that a correction supplies or replaces, if it names one. */
  static Optional<SkipReason> corrected(JournalEvent event, String field, CaseContext context) {
    return event instanceof DecisionEvent decision
        ? reasonsAt(decision, context).stream()
            .filter(reason -> reason.key().equals(field))
            .filter(
                reason ->
                    decision.skipped().contains(reason.step().id())
                        || decision.answers().containsKey(field))
            .findFirst()
        : Optional.empty();
  }

  private static List<SkipReason> reasonsAt(DecisionEvent event, CaseContext context) {
    return context
        .assessment()
        .review(event.review())
        .map(ReviewStatus::type)
        .map(type -> SkipReason.of(type, event.step()))
        .orElse(List.of());
  }
}
