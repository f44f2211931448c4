package org.candour.application.work.worklist;

import org.candour.application.common.store.progress.ReviewFilter;

/**
 * The filters of the case list.
 *
 * @param status the status of the case; empty for any
 */
public record CaseListFilter(String status, ReviewFilter reviews) {
  public static final CaseListFilter NONE = new CaseListFilter("", ReviewFilter.NONE);

  public boolean isEmpty() {
    return equals(NONE);
  }
}
