package org.candour.engine.actions;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;

/**
 * The action plan of a case, with the review types that its actions refer to.
 *
 * @param types by review id
 * @param names what the reader calls the reviews, by id; one that is missing goes by its type
 */
public record CaseActions(
    ActionPlan plan, Map<String, ReviewType> types, Map<String, String> names) {
  public CaseActions {
    types = Map.copyOf(types);
    names = Map.copyOf(names);
  }

  /** Takes the review types from an assessment, for the part of its plan that a person may see. */
  public static CaseActions of(
      Assessment assessment, ActionPlan visible, Map<String, String> names) {
    return new CaseActions(
        visible,
        assessment.all().stream()
            .collect(Collectors.toMap(ReviewStatus::review, ReviewStatus::type)),
        names);
  }

  /** Returns the name of the review that an action comes from. */
  public Optional<String> sourceOf(ActionStatus action) {
    return Optional.ofNullable(names.get(action.review()))
        .or(() -> typeOf(action).map(ReviewType::name));
  }

  public Optional<ReviewType> typeOf(ActionStatus action) {
    return Optional.ofNullable(types.get(action.review()));
  }
}
