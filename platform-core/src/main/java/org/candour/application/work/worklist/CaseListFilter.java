package org.candour.application.work.worklist;

import java.util.List;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.progress.ReviewFilter;

/**
 * The filters of the case list.
 *
 * @param status the status of the case; empty for any
 * @param passedOnIsConcluded for API versions that show a case which was passed on as concluded
 */
public record CaseListFilter(String status, ReviewFilter reviews, boolean passedOnIsConcluded) {
  public static final CaseListFilter NONE = new CaseListFilter("", ReviewFilter.NONE);

  public CaseListFilter(String status, ReviewFilter reviews) {
    this(status, reviews, false);
  }

  /** Returns the stored statuses that match; empty for any. */
  List<String> statuses() {
    if (passedOnIsConcluded && status.equals("concluded")) {
      return List.of(status, JournalWriter.PASSED_ON);
    }
    return status.isEmpty() ? List.of() : List.of(status);
  }

  boolean matches(ListRows.CaseRow row) {
    return (status.isEmpty() || statuses().contains(row.status()))
        && (reviews.equals(ReviewFilter.NONE)
            || row.reviews().stream()
                .map(ListRows.ReviewLine::progress)
                .anyMatch(reviews::matches));
  }

  public boolean isEmpty() {
    return equals(NONE);
  }
}
