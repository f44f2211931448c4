package org.candour.api.common.view;

import org.candour.application.common.lists.ListRows;
import org.candour.domain.time.EventTime;

/** A meeting in a list. */
public record MeetingRowResponse(
    String body, String bodyName, String meeting, EventTime startsAt, int items) {
  public static MeetingRowResponse of(ListRows.MeetingRow row) {
    return new MeetingRowResponse(
        row.body(), row.bodyName(), row.meeting(), row.startsAt(), row.items());
  }
}
