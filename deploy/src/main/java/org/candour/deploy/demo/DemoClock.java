package org.candour.deploy.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * A clock that can be put back, so that the demo's past is stamped when it happened.
 *
 * <p>Only the services that {@link DemoPartnershipWriter} builds for itself read it. It is not a
 * bean, so a request that is served meanwhile has the service's own clock.
 */
final class DemoClock implements InstantSource {
  private final InstantSource present;
  private Duration behind = Duration.ZERO;

  DemoClock(InstantSource present) {
    this.present = present;
  }

  @Override
  public Instant instant() {
    return present.instant().minus(behind);
  }

  /** Puts the clock back to a time, from which it runs on. */
  void putBackTo(Instant time) {
    behind = Duration.between(time, present.instant());
  }

  void returnToPresent() {
    behind = Duration.ZERO;
  }
}
