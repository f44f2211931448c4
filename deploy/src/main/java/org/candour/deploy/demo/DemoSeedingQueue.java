package org.candour.deploy.demo;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The demo partnerships that are still to be seeded. Those that a request is waiting for go first.
 */
@SingletonBean
public class DemoSeedingQueue {
  private final Set<PartnershipId> awaited = new LinkedHashSet<>();

  /**
   * Replaced under the lock and read without it, because every request asks whether it is empty.
   */
  private volatile List<PartnershipId> pending = List.of();

  private boolean stalled;

  synchronized void set(List<PartnershipId> partnerships) {
    pending = List.copyOf(partnerships);
    notifyAll();
  }

  List<PartnershipId> pending() {
    return pending;
  }

  /** Returns the partnership to seed now. It is pending until it is removed. */
  synchronized Optional<PartnershipId> next() {
    return Stream.concat(awaited.stream().filter(pending::contains), pending.stream()).findFirst();
  }

  synchronized void remove(PartnershipId partnership) {
    set(pending.stream().filter(Predicate.not(partnership::equals)).toList());
  }

  /** Records whether seeding is waiting for the database. */
  synchronized void setStalled(boolean stalled) {
    this.stalled = stalled;
    notifyAll();
  }

  /** Waits until nothing is pending, however long the database is away. */
  synchronized void awaitAll() throws InterruptedException {
    while (!pending.isEmpty()) {
      wait();
    }
  }

  /**
   * Waits until no pending partnership is one of those needed. Returns false if seeding stalls
   * first.
   */
  synchronized boolean awaitUnlessStalled(Predicate<PartnershipId> needed)
      throws InterruptedException {
    if (!pending.stream().allMatch(needed)) { // order is irrelevant if all are needed
      pending.stream().filter(needed).forEach(awaited::add);
    }
    while (pending.stream().anyMatch(needed)) {
      if (stalled) {
        return false;
      }
      wait();
    }
    return true;
  }
}
