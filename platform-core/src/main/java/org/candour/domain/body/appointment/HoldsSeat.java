package org.candour.domain.body.appointment;

import org.candour.domain.storage.Stored;

/** Appointment as the named member for a seat. */
@Stored("holds-seat")
public record HoldsSeat(String body, String seat) implements Holding {}
