package org.candour.engine.actions;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;

/**
 * The action plan of a case, with the review types that its actions refer to.
 *
 * @param types by review id
 */
public record CaseActions(ActionPlan plan, Map<String, ReviewType> types) {
  public CaseActions {
    types = Map.copyOf(types);
  }

  /** Reads the whole plan, which is much faster than assessing the case's steps. */
  public static CaseActions in(CaseFile caseFile, Instant knownAt) {
    CaseJournalIndex index = new CaseJournalIndex(knownAt, caseFile);
    Map<String, ReviewType> types = new HashMap<>();
    for (ReviewJournalIndex review : index.reviews()) {
      caseFile
          .frameworks()
          .version(review.version())
          .map(framework -> framework.reviews().get(review.type()))
          .ifPresent(type -> types.put(review.id(), type));
    }
    index
        .caseDuties()
        .flatMap(itself -> caseFile.frameworks().version(itself.version()))
        .flatMap(Framework::ofCase)
        .filter(type -> types.values().stream().noneMatch(ReviewType::isMatter))
        .ifPresent(type -> types.put(ReviewType.OF_CASE, type));
    return new CaseActions(
        CaseClosure.in(index).filter(CaseClosure::isMistake).isPresent()
            ? ActionPlan.none()
            : index.plan(),
        types);
  }

  /** Takes the review types from an assessment, for the part of its plan that a person may see. */
  public static CaseActions of(Assessment assessment, ActionPlan visible) {
    return new CaseActions(
        visible,
        assessment.all().stream()
            .collect(Collectors.toMap(ReviewStatus::review, ReviewStatus::type)));
  }

  public Optional<ReviewType> typeOf(ActionStatus action) {
    return Optional.ofNullable(types.get(action.review()));
  }
}
