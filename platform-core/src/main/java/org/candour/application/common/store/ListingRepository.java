package org.candour.application.common.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/** Reads the {@link CaseListing}s that are stored with the cases. Nothing here checks access. */
public interface ListingRepository {
  /** A case, with its listing unless an earlier release wrote the case last. */
  record CaseAndListing(CaseRow inCase, Optional<CaseListing> listing) {}

  List<CaseAndListing> of(PartnershipId partnership, Collection<String> caseIds);

  /** Has every case projected again, beginning with the next list that is read. */
  void expireAll(PartnershipId partnership, Instant now);

  /** Returns up to {@code maximum} cases whose projections time may have changed by now. */
  List<CaseRow> expired(PartnershipId partnership, Instant now, int maximum);

  /**
   * Returns up to {@code maximum} cases after this id whose listing is missing or expired, in id
   * order.
   */
  List<CaseRow> outdated(PartnershipId partnership, Instant now, String afterId, int maximum);
}
