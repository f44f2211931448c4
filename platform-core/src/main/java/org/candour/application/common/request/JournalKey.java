package org.candour.application.common.request;

import org.candour.domain.tenancy.PartnershipId;

/** The cache key of a case, a body or a partnership's own journal. */
record JournalKey(PartnershipId partnership, String id) {}
