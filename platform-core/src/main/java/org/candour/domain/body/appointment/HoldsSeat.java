package org.candour.domain.body.appointment;

/** Appointment as the named member for a seat. */
public record HoldsSeat(String body, String seat) implements Holding {}
