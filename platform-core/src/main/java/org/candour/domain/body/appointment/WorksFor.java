package org.candour.domain.body.appointment;

/** Membership of an agency's staff. It gives no seat. */
public record WorksFor(String agency) implements Holding {}
