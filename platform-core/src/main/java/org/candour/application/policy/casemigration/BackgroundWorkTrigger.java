package org.candour.application.policy.casemigration;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Signals the partnerships in which a user has just queued background work, so that it starts
 * immediately. The work itself is stored in the database, so losing a signal loses nothing.
 */
public final class BackgroundWorkTrigger {
  private final Set<PartnershipId> pending = ConcurrentHashMap.newKeySet();

  void trigger(PartnershipId partnership) {
    pending.add(partnership);
  }

  /** Returns and clears the partnerships signalled since the last call. */
  public Set<PartnershipId> take() {
    Set<PartnershipId> taken = Set.copyOf(pending);
    pending.removeAll(taken);
    return taken;
  }
}
