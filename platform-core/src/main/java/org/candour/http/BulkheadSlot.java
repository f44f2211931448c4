package org.candour.http;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;

/**
 * The current request's slot in the {@link Bulkhead}. It is released when the request ends, after a
 * streamed response has been written or has failed.
 */
@RequestScoped
public class BulkheadSlot {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Inject Bulkhead bulkhead;

  private Optional<Bulkhead.Permit> permit = Optional.empty();

  /** Waits for a slot; false if the node is too busy. */
  boolean acquire(String partnership, String user) {
    if (permit.isEmpty()) {
      permit = bulkhead.acquire(partnership, user, PATIENCE);
    }
    return permit.isPresent();
  }

  @PreDestroy
  void release() {
    permit.ifPresent(bulkhead::release);
  }
}
