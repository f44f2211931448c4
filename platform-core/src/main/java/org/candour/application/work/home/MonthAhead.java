package org.candour.application.work.home;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;

/** The time limits and meetings of the next five weeks that concern a user. */
public record MonthAhead(
    Caller caller, Instant now, LiveReviews reviews, List<ListRows.MeetingRow> meetings) {}
