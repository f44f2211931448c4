package org.candour.application.work.business;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.MeetingRow;

/**
 * One group's open work, as far as the reader can open it.
 *
 * @param holders the names of those who hold the role; empty for a body
 * @param meetBy the day by which the policy next requires a meeting, if none is booked
 * @param items the most urgent first
 */
public record GroupWork(
    BusinessGroup group,
    List<String> holders,
    Optional<MeetingRow> nextMeeting,
    Optional<LocalDate> meetBy,
    boolean canOpenMeetings,
    boolean canBook,
    List<OpenItem> items) {
  /** Returns a copy without the recurring tasks and passed items. */
  public GroupWork onlyMatters() {
    return new GroupWork(
        group,
        holders,
        nextMeeting,
        meetBy,
        canOpenMeetings,
        canBook,
        items.stream()
            .filter(
                item -> item.kind() == OpenItem.Kind.MATTER || item.kind() == OpenItem.Kind.REPORT)
            .toList());
  }
}
