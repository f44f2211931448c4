package org.candour.domain.journal;

import java.time.Instant;
import org.candour.domain.body.Actor;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/**
 * An entry's metadata: when, by whom and under which policy.
 *
 * @param happened the event time, possibly only a date
 * @param recorded when it was recorded, in UTC to the microsecond
 * @param framework the framework version it was validated against
 * @param calendar the calendar version it was validated against
 */
@Stored
public record EntryMetadata(
    EventTime happened,
    Instant recorded,
    Actor by,
    EntryBasis basis,
    int framework,
    int calendar) {}
