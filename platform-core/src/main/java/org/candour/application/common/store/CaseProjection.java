package org.candour.application.common.store;

import java.util.List;

/** The rows that are derived from a case's journal at every entry, besides its own row. */
public record CaseProjection(
    CaseAccessProjection access, List<DueRow> due, CaseProgress progress, CaseListing listing) {
  public CaseProjection {
    due = List.copyOf(due);
  }
}
