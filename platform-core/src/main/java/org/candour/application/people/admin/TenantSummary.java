package org.candour.application.people.admin;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The service operator's view of a partnership. It contains no cases, people or counts of either.
 *
 * @param closed when it was closed, if it is
 * @param link the first administrator's invitation link; empty if there never was one
 */
public record TenantSummary(
    PartnershipId id, String name, Instant opened, Optional<Instant> closed, Optional<Link> link) {

  /**
   * The first administrator's invitation link.
   *
   * @param until when it expires
   * @param taken when it was used
   */
  public record Link(Instant until, Optional<Instant> taken) {}
}
