package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepItems.ForEach;
import org.candour.domain.pathway.StepItems.Makes;

/** Reports a step whose list keys contradict each other or the kind of step. */
final class StepItemsCheck implements SemanticChecks.StepCheck {
  private static final String FOR_EACH = "for each";
  private static final String MAKES = "makes";
  private static final String REPORTS = "reports on actions";
  private static final String ANY_NUMBER = "any number of times";
  private static final String FOR_TYPE = "for actions of type";
  private static final String IN_PLACE = "in place of";

  private record Conflict(String key, String with) {}

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    conflict(review, step).ifPresent(conflict -> found.conflict(conflict.key(), conflict.with()));
  }

  private static Optional<Conflict> conflict(ReviewType review, Step step) {
    StepItems items = step.items();
    if (items.checkAfterMonths().isPresent() && !items.isFor(ForEach.COMPLETED_ACTION)) {
      return Optional.of(
          new Conflict("check after", "a step that is not for each completed action"));
    }
    if (!items.replaced().isEmpty() && !items.makesPlan()) {
      return Optional.of(new Conflict(IN_PLACE, "a step that makes no recommendations or actions"));
    }
    if (step.questions().stream().filter(items::replaces).count() < items.replaced().size()) {
      return Optional.of(new Conflict(IN_PLACE, "a question that the step does not ask"));
    }
    Optional<Conflict> inPlan = planConflict(review, items);
    if (inPlan.isPresent()) {
      return inPlan;
    }
    List<String> keys = keys(items);
    if (keys.size() > 1) {
      return Optional.of(new Conflict(keys.get(0), keys.get(1)));
    }
    return keys.stream()
        .findFirst()
        .flatMap(key -> unsuitable(review, step).map(with -> new Conflict(key, with)));
  }

  private static Optional<Conflict> planConflict(ReviewType review, StepItems items) {
    PlanRules plan = items.plan();
    if (!plan.actionTypes().isEmpty() && !items.fills(Makes.ACTIONS)) {
      return Optional.of(new Conflict("action types", "a step that makes no actions"));
    }
    if (plan.sayHow() && !items.fills(Makes.RECOMMENDATIONS)) {
      return Optional.of(new Conflict("each says how", "a step that makes no recommendations"));
    }
    if (plan.forType().isPresent() && !items.reportsOnActions()) {
      return Optional.of(new Conflict(FOR_TYPE, "a step that does not report on actions"));
    }
    return plan.forType()
        .filter(
            id -> PlanRules.actionTypesOf(review).stream().noneMatch(type -> type.id().equals(id)))
        .map(id -> new Conflict(FOR_TYPE, "a type that is not under action types"));
  }

  private static List<String> keys(StepItems items) {
    List<String> keys = new ArrayList<>();
    items.forEach().ifPresent(list -> keys.add(FOR_EACH));
    items.makes().ifPresent(list -> keys.add(MAKES));
    if (items.reportsOnActions()) {
      keys.add(REPORTS);
    }
    if (items.anyNumberOfTimes()) {
      keys.add(ANY_NUMBER);
    }
    return keys;
  }

  private static Optional<String> unsuitable(ReviewType review, Step step) {
    StepItems items = step.items();
    if (step instanceof Step.Endorsement) {
      return Optional.of("endorsement");
    }
    if (step instanceof Step.Decision) {
      return items.makesPlan() || items.isFor(ForEach.UNCHANGED_RESULT)
          ? Optional.empty()
          : Optional.of("decision");
    }
    if (items.isFor(ForEach.UNCHANGED_RESULT)) {
      return Optional.of("duty");
    }
    if (step.owner() instanceof Owner.ByAgency) {
      return Optional.of("who: " + step.owner().name());
    }
    if (review.isOfCase() && items.makesPlan()) {
      return Optional.of("case duties");
    }
    if (step.recurrence().isPresent() && !items.reportsOnActions()) {
      return Optional.of("every");
    }
    // A list completes these steps without a form, so a compulsory question would never be asked.
    boolean withoutForm =
        items.forEach().filter(list -> list != ForEach.GOOD_PRACTICE).isPresent()
            || items.fills(Makes.FAMILY_CONTACT)
            || items.concernsLearning();
    return withoutForm
            && step.questions().stream()
                .anyMatch(ask -> ask.rule().isPresent() && ask.onlyFor().isEmpty())
        ? Optional.of("a compulsory question")
        : Optional.empty();
  }
}
