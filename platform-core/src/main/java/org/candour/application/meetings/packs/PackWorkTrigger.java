package org.candour.application.meetings.packs;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The partnerships that are waiting for a PDF on this node, in turn order. Each is queued once,
 * however many it has asked for. The requests themselves are in the database, so a restart loses
 * nothing.
 */
@ApplicationScoped
public class PackWorkTrigger {
  private final Set<PartnershipId> queue = new LinkedHashSet<>();

  synchronized void trigger(PartnershipId partnership) {
    queue.add(partnership);
  }

  /** Removes and returns the partnership that has waited longest. */
  synchronized Optional<PartnershipId> next() {
    Optional<PartnershipId> first = queue.stream().findFirst();
    first.ifPresent(queue::remove);
    return first;
  }
}
