package org.candour.application.common.request;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.admin.SandboxRepository;
import org.candour.domain.tenancy.PartnershipId;

/** Provides the service's only clock. Inner layers receive the time as an argument. */
@ApplicationScoped
public class Clocks {
  /** The system property, set by the launcher, that moves a demo's clock by a duration. */
  private static final String DEMO_OFFSET = "candour.demonstration.clock-offset";

  @Produces
  InstantSource service() {
    return InstantSource.offset(
        InstantSource.system(), Duration.parse(System.getProperty(DEMO_OFFSET, "PT0S")));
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
