package org.candour.application.work.waiting;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;

/**
 * A page of Waiting for others. Its counts stop at {@link #COUNT_CAP}.
 *
 * @param all whether it includes later and undated tasks
 * @param until the last day that counts as soon
 * @param soon how many are overdue, are due by that day, or are replies that have no date
 */
public record WaitingList(
    Caller caller,
    Instant now,
    boolean all,
    LocalDate until,
    long overdue,
    long soon,
    long total,
    ListRows.Page<WaitingItem> page) {
  public static final int PAGE_SIZE = 50;

  /** A count above this says only that there are more. */
  public static final int COUNT_CAP = 100;
}
