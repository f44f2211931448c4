package org.candour.application.common.store;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;

/**
 * A recorded meeting attendance that the person has not yet confirmed or disputed.
 *
 * @param sequence the sequence number of the case entry that relies on the meeting
 * @param at when it was recorded
 * @param waits whether it counts only after confirmation
 */
public record UnconfirmedAttendanceRow(
    String caseId, PersonId person, long sequence, Instant at, boolean waits) {}
