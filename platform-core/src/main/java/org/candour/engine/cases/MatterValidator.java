package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.ValidationResult;

/** Validates opening and closing a matter. */
final class MatterValidator {
  private MatterValidator() {}

  /** A matter shares its record with no review, and is opened by a role, not for an agency. */
  static void validateOpening(
      ReviewEvent.ReviewOpened opened,
      ReviewType type,
      CaseContext context,
      ValidationResult result) {
    if (context.assessment().matter().isPresent()
        || (type.isMatter() && !context.assessment().reviews().isEmpty())) {
      result.addViolation(
          Reason.integrity(
                  "type",
                  "“"
                      + type.name()
                      + "” cannot be added here, because business is kept apart from cases.")
              .withRemedy(type.isMatter() ? "Open it under Business." : "Refer a new case."));
    }
    if (!type.isMatter()) {
      return;
    }
    List<Owner> by = type.referral().by();
    if (!context.isBusinessUnit() && by.stream().noneMatch(context::holdsBeforeReferral)) {
      List<String> openers =
          Stream.concat(by.stream().map(Owner::displayText), Stream.of("the business unit"))
              .toList();
      result.addViolation(
          Reason.authority(
                  "“" + type.name() + "” can only be opened by " + Sentence.or(openers) + ".")
              .withRule(type.referral().rule())
              .withRemedy("Ask the business unit to open it."));
    }
    Value title = opened.answers().get(MatterType.TITLE);
    if (title != null && title.open() instanceof Value.NotKnown) {
      result.addViolation(Reason.input(MatterType.TITLE, "Enter a title."));
    }
  }

  /**
   * Closing a matter whose actions are unfinished takes a reason, unless the closing step is the
   * one that agrees them.
   */
  static void validateClosing(JournalEvent event, CaseContext context, ValidationResult result) {
    Optional<ReviewStatus> matter = context.assessment().matter();
    long open =
        context.assessment().plan().actions().stream()
            .filter(action -> action.state().isOpen())
            .count();
    if (matter.isEmpty() || open == 0 || !closes(event, matter.get())) {
      return;
    }
    result.addViolation(
        Reason.of(
                matter.get().type().rule().at(Enforcement.REFUSE_UNLESS_REASON),
                "This would close it while "
                    + Plural.count(open, "action is", "actions are")
                    + " still open.")
            .withRemedy("Complete the actions first, or give a reason for closing it now."));
  }

  private static boolean closes(JournalEvent event, ReviewStatus matter) {
    Optional<String> outcome =
        event instanceof ProgressEvent.StepDone done
            ? Optional.of(done.answer().orElse(""))
            : ReviewJournalIndex.outcomeOf(event);
    Optional<Step> step = ReviewStepKey.from(event).flatMap(key -> matter.type().step(key.step()));
    if (outcome.isEmpty()
        || step.isEmpty()
        || step.get().owner() instanceof Owner.ByAgency
        || step.get().items().makesPlan()) {
      return false;
    }
    OutcomeEffect effect = step.get().effect(outcome.get());
    String id = step.get().id();
    Set<String> skipped = skippedBy(matter.type(), id, outcome.get());
    return effect.closes()
        || (effect.reopens().isEmpty()
            && matter.steps().stream()
                .allMatch(
                    other ->
                        other.isDone()
                            || other.step().id().equals(id)
                            || skipped.contains(other.step().id())));
  }

  /** Returns the steps that depend on a different outcome of this one. */
  private static Set<String> skippedBy(ReviewType type, String step, String outcome) {
    return type.steps().stream()
        .filter(
            later ->
                later.guard().after().stream()
                    .anyMatch(
                        after ->
                            after.step().equals(step)
                                && !after.outcomes().isEmpty()
                                && !after.outcomes().contains(outcome)))
        .flatMap(later -> type.from(later.id()).stream())
        .collect(Collectors.toSet());
  }
}
