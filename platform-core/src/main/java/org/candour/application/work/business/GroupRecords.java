package org.candour.application.work.business;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.MeetingRow;
import org.candour.domain.pathway.ReviewType;

/**
 * Everything of one group's that the reader can open.
 *
 * @param registers those that hold something
 * @param minutes the meetings that have confirmed minutes, newest first
 * @param duties all its recurring tasks, whether or not they are due
 * @param types the types of matter that it owns
 */
public record GroupRecords(
    Caller caller,
    Instant now,
    GroupWork work,
    List<MatterService.Summary> registers,
    List<MeetingRow> minutes,
    List<OpenItem> duties,
    List<ReviewType> types) {}
