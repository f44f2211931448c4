package org.candour.journal;

import java.time.Instant;
import org.candour.body.Actor;
import org.candour.time.When;

/**
 * An entry's metadata: when, by whom and under which policy.
 *
 * @param happened the event time, possibly only a date
 * @param recorded when it was recorded, in UTC to the microsecond
 * @param framework the framework version it was validated against
 * @param calendar the calendar version it was validated against
 */
public record Stamp(
    When happened, Instant recorded, Actor by, Basis basis, int framework, int calendar) {}
