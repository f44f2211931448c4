package org.candour.casework.moves;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.tenancy.PartnershipId;

/**
 * Signals the partnerships in which a user has just queued background work, so that it starts
 * immediately. The work itself is stored in the database, so losing a signal loses nothing.
 */
public final class Errands {
  private final Set<PartnershipId> wanted = ConcurrentHashMap.newKeySet();

  void begin(PartnershipId partnership) {
    wanted.add(partnership);
  }

  /** Returns and clears the partnerships signalled since the last call. */
  public Set<PartnershipId> take() {
    Set<PartnershipId> taken = Set.copyOf(wanted);
    wanted.removeAll(taken);
    return taken;
  }
}
