package org.candour.casework.store;

import java.time.Instant;
import org.candour.tenancy.PartnershipId;

/** A partnership (tenant) registered on this service. */
public record StoredPartnership(PartnershipId id, String name, Instant openedAt) {}
