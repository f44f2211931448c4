package org.candour.domain.body.appointment;

import org.candour.domain.storage.Stored;

/** Membership of an agency's staff. It gives no seat. */
@Stored("works-for")
public record WorksFor(String agency) implements Holding {}
