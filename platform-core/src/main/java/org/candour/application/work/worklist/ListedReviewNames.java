package org.candour.application.work.worklist;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.progress.ReviewName;

/**
 * Names the review that each row of a case list represents, as the caller knows it.
 *
 * @param listings the cases' listings by id; empty if the caller reads every review
 */
record ListedReviewNames(RequestContext request, Map<String, CaseListings.Listed> listings) {
  /**
   * Returns the names by case id. A case that is missing goes by its type.
   *
   * @param progress the reviews that the caller reads in full, by case id
   */
  Map<String, String> of(List<CaseRow> cases, Map<String, List<ReviewProgressRow>> progress) {
    Map<String, String> names = new HashMap<>();
    for (CaseRow row : cases) {
      progress.getOrDefault(row.id(), List.of()).stream()
          .filter(review -> review.type().equals(row.kind()) && !review.name().isEmpty())
          .forEach(review -> names.put(row.id(), review.name()));
    }
    List<CaseRow> unsure = new ArrayList<>();
    for (CaseRow row : cases) {
      CaseListings.Listed listed = listings.get(row.id());
      if (listed != null && progress.getOrDefault(row.id(), List.of()).isEmpty()) {
        List<Optional<String>> known = namesOfItsType(listed);
        if (known.size() > 1 || known.contains(Optional.<String>empty())) {
          unsure.add(row);
        } else {
          known.forEach(name -> names.put(row.id(), name.orElseThrow()));
        }
      }
    }
    List<StoredCase> stored = request.data().cases().inBatches(unsure);
    for (int i = 0; i < unsure.size(); i++) {
      CaseRow row = unsure.get(i);
      Assessment whole = stored.get(i).assessment(request.now());
      AccessEngine.visibility(stored.get(i).caseFile(), whole, request.accessProfile())
          .of(whole)
          .assessment()
          .reviews()
          .stream()
          .filter(review -> review.type().id().equals(row.kind()))
          .forEach(review -> names.put(row.id(), ReviewName.of(review)));
    }
    return names;
  }

  private List<Optional<String>> namesOfItsType(CaseListings.Listed listed) {
    return listed.listing().names().stream()
        .filter(review -> review.type().equals(listed.row().kind()))
        .map(review -> request.listings().nameOf(listed, review, Set.of()))
        .distinct()
        .toList();
  }
}
