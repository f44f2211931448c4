package org.candour.application.common.store.history;

import org.candour.application.common.store.CaseRow;

/** The case or matter in which imported work goes on. One opened by mistake is never linked. */
public record LiveCase(String id, String reference) {
  public static LiveCase of(CaseRow row) {
    return new LiveCase(row.id(), row.reference());
  }
}
