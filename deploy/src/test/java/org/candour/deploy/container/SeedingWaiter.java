package org.candour.deploy.container;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import org.candour.deploy.demo.DemoSeeding;

/**
 * Delays the end of deployment until the demo is seeded, because tests may call its beans directly.
 */
@ApplicationScoped
public class SeedingWaiter {
  void afterStartup(
      @Observes @Priority(Integer.MAX_VALUE) @Initialized(ApplicationScoped.class)
          Object application,
      DemoSeeding seeding) {
    seeding.awaitAll();
  }
}
