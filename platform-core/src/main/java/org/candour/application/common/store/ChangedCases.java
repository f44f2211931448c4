package org.candour.application.common.store;

import java.util.List;

/**
 * A page of changed cases, each listed once, in change number order.
 *
 * @param upTo the change number to resume from
 * @param more whether more changes follow
 * @param began an epoch that changes when numbering restarts after a database restore
 */
public record ChangedCases(List<CaseRow> rows, long upTo, boolean more, String began) {
  public ChangedCases {
    rows = List.copyOf(rows);
  }
}
