package org.candour.application.work.worklist;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.ReviewNames;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.progress.ReviewName;

/** Names the review that each row of a case list stands for, as the caller knows it. */
record ListedReviewNames(RequestContext request) {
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
    List<String> unread =
        cases.stream()
            .map(CaseRow::id)
            .filter(id -> progress.getOrDefault(id, List.of()).isEmpty())
            .toList();
    Set<String> renamed = new ReviewNames(request).renamedAmong(unread);
    List<CaseRow> unsure = cases.stream().filter(row -> renamed.contains(row.id())).toList();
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
}
