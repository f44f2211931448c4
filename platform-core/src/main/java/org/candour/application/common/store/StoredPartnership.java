package org.candour.application.common.store;

import java.time.Instant;
import org.candour.domain.tenancy.PartnershipId;

/** A partnership (tenant) registered on this service. */
public record StoredPartnership(PartnershipId id, String name, Instant openedAt) {}
