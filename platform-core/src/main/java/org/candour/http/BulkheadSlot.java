package org.candour.http;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.security.Principal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The current request's slot in one of the {@link Bulkheads}. A heavy request keeps its slot until
 * the request ends, after a streamed response has been written or has failed.
 */
@RequestScoped
public class BulkheadSlot {
  /**
   * Short enough that a read is answered within six seconds even after a full garbage collection, a
   * wait for a database connection, or a retry on a second node.
   */
  private static final Duration READ_PATIENCE = Duration.ofMillis(2_500);

  /** Includes the time that the request waited as an ordinary read. */
  private static final Duration HEAVY_READ_PATIENCE = Duration.ofSeconds(5);

  private static final Duration HEAVY_WRITE_PATIENCE = Duration.ofSeconds(20);

  @Inject Bulkheads bulkheads;

  private OptionalLong readSince = OptionalLong.empty();
  private Optional<Bulkhead.Permit> read = Optional.empty();
  private Optional<Bulkhead.Permit> heavy = Optional.empty();

  /** Waits for a slot for a read; false if the node is too busy. */
  boolean acquireRead(@Nullable String partnership, String user) {
    readSince = OptionalLong.of(System.nanoTime());
    read = acquire(bulkheads.reads(), partnership, user, READ_PATIENCE);
    return read.isPresent();
  }

  /** Gives up any slot for a read and waits for a heavy one; false if the node is too busy. */
  boolean acquireHeavy(ContainerRequestContext request, Principal user) {
    releaseRead();
    if (heavy.isEmpty()) {
      Duration patience =
          readSince.isPresent()
              ? HEAVY_READ_PATIENCE.minusNanos(System.nanoTime() - readSince.getAsLong())
              : HEAVY_WRITE_PATIENCE;
      heavy = acquire(bulkheads.heavy(), partnershipOf(request), user.getName(), patience);
    }
    return heavy.isPresent();
  }

  void releaseRead() {
    read.ifPresent(Bulkhead.Permit::release);
  }

  @PreDestroy
  void release() {
    releaseRead();
    heavy.ifPresent(Bulkhead.Permit::release);
  }

  /** All callers who are not signed in count as one user, so that together they get one share. */
  static String userName(@Nullable Principal user) {
    return user == null ? "" : user.getName();
  }

  static @Nullable String partnershipOf(ContainerRequestContext request) {
    return request.getUriInfo().getPathParameters().getFirst("partnership");
  }

  /** A request that is not about one partnership counts against its user alone. */
  private static Optional<Bulkhead.Permit> acquire(
      Bulkhead bulkhead, @Nullable String partnership, String user, Duration patience) {
    Bulkhead.Permit permit =
        bulkhead.request(partnership == null ? "user " + user : partnership, user);
    return permit.await(patience) ? Optional.of(permit) : Optional.empty();
  }
}
