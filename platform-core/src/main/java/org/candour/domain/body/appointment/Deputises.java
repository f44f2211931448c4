package org.candour.domain.body.appointment;

/** Appointment as the named deputy for a seat, who may take it if the seat allows deputies. */
public record Deputises(String body, String seat) implements Holding {}
