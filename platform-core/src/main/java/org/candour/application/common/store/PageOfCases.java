package org.candour.application.common.store;

import java.util.List;

/** One page of a case list, with its page number (from 1) and the total number of cases. */
public record PageOfCases(List<CaseRow> rows, int number, long total) {
  /** The page size, in rows. */
  public static final int SIZE = 25;

  public PageOfCases {
    rows = List.copyOf(rows);
  }
}
