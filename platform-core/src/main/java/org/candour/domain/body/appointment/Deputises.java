package org.candour.domain.body.appointment;

import org.candour.domain.storage.Stored;

/** Appointment as the named deputy for a seat, who may take it if the seat allows deputies. */
@Stored("deputises")
public record Deputises(String body, String seat) implements Holding {}
