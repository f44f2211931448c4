package org.candour.application.request;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.candour.application.store.Store;
import org.candour.application.store.admin.SandboxId;
import org.candour.application.store.admin.SandboxRepository;
import org.candour.domain.tenancy.PartnershipId;

/** Provides the service's only clock. Inner layers receive the time as an argument. */
@ApplicationScoped
public class Clocks {
  @Produces
  InstantSource system() {
    return InstantSource.system();
  }

  /** Returns the current time for a partnership. A sandbox's clock may run ahead. */
  public static Instant now(InstantSource clock, PartnershipId partnership, Store.Tx tx) {
    Instant now = now(clock);
    return SandboxId.isSandbox(partnership)
        ? now.plusSeconds(tx.repository(SandboxRepository.class).clockOffsetSeconds(partnership))
        : now;
  }

  /** Returns the current time at the journal's precision of one microsecond. */
  public static Instant now(InstantSource clock) {
    return clock.instant().truncatedTo(ChronoUnit.MICROS);
  }
}
