package org.candour.http;

import org.candour.application.common.cdi.SingletonBean;

/**
 * This node's two {@link Bulkhead}s. A waiting request occupies a server thread, so the server
 * needs {@link #SERVER_THREADS} of them.
 */
@SingletonBean
public class Bulkheads {
  private static final int WAITING_READS = 200;
  private static final int WAITING_HEAVY = 100;

  /** Leaves 200 threads for writes, downloads and health checks when both queues are full. */
  public static final int SERVER_THREADS = WAITING_READS + WAITING_HEAVY + 200;

  /** More would only take processor time from writes, jobs and the JIT compiler. */
  private static final int READS_PER_CORE = 4;

  private static final int MIN_READS = 8;

  /** Half of the connection pool. */
  private static final int MAX_READS = 16;

  private final Bulkhead reads = new Bulkhead(readLimits());
  private final Bulkhead heavy = new Bulkhead(new Bulkhead.Limits(4, 2, 1, WAITING_HEAVY));

  /** Returns the bulkhead that every read passes, so that reads cannot crowd out writes. */
  public Bulkhead reads() {
    return reads;
  }

  /** Returns the bulkhead of {@link Heavy} requests, a burst of which could fill the heap. */
  public Bulkhead heavy() {
    return heavy;
  }

  private static Bulkhead.Limits readLimits() {
    int cores = Runtime.getRuntime().availableProcessors();
    int slots = Math.max(MIN_READS, Math.min(READS_PER_CORE * cores, MAX_READS));
    int share = slots * 3 / 4;
    return new Bulkhead.Limits(slots, share, share, WAITING_READS);
  }
}
