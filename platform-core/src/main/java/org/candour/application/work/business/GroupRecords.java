package org.candour.application.work.business;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.MeetingRow;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;

/**
 * Everything of one group's that the reader can open.
 *
 * @param registers those that hold something
 * @param minutes the meetings that have confirmed minutes, newest first
 * @param types the types of matter that it owns
 */
public record GroupRecords(
    Caller caller,
    Instant now,
    GroupWork work,
    List<MatterService.Summary> registers,
    List<MeetingRow> minutes,
    List<RecurringDuty> duties,
    List<ReviewType> types) {}
