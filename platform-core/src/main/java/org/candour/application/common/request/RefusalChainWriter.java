package org.candour.application.common.request;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.journal.RefusalEntry;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Appends refusals to each partnership's hash chain of refusals.
 *
 * <p>Uses group commit: the first thread writes all waiting refusals together, so a burst takes no
 * longer than one.
 */
final class RefusalChainWriter {
  private static final Logger LOG = Logger.getLogger(RefusalChainWriter.class.getName());

  private final Store store;
  private final InstantSource clock;
  private final Map<PartnershipId, Queue<Waiting>> queues = new ConcurrentHashMap<>();

  RefusalChainWriter(Store store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** A queued refusal. Compared by identity, so that equal refusals are each written. */
  private static final class Waiting {
    private final RefusalRow refusal;

    Waiting(RefusalRow refusal) {
      this.refusal = refusal;
    }
  }

  /**
   * Blocks until the refusal is written. A write failure is logged, and the command is still
   * refused.
   */
  void add(PartnershipId partnership, RefusalRow refusal) {
    Queue<Waiting> queue =
        queues.computeIfAbsent(partnership, tenant -> new ConcurrentLinkedQueue<>());
    Waiting waiting = new Waiting(refusal);
    queue.add(waiting);
    synchronized (queue) {
      if (queue.contains(waiting)) {
        try {
          List<Waiting> all = List.copyOf(queue);
          write(partnership, all.stream().map(queued -> queued.refusal).toList());
          queue.removeAll(all);
        } catch (RuntimeException e) {
          queue.remove(waiting);
          LOG.log(Level.SEVERE, "A refusal of " + partnership + " could not be recorded.", e);
        }
      }
    }
  }

  private void write(PartnershipId partnership, List<RefusalRow> refusals) {
    store.inTransactionWithRetry(
        tx -> append(partnership, refusals, tx)); // retried if another node appends first
  }

  private List<StoredEntry> append(
      PartnershipId partnership, List<RefusalRow> refusals, Store.Tx tx) {
    Instant now = Clocks.now(clock, partnership, tx);
    PartnershipRepository.Newest newest = tx.partnerships().newest(partnership).orElseThrow();
    Optional<StoredEntry> last =
        tx.journals().newest(partnership, RefusalEntry.SUBJECT, 1, 0).stream().findFirst();
    List<StoredEntry> links = new ArrayList<>();
    for (RefusalRow refusal : refusals) {
      StoredEntry link = RefusalEntry.next(partnership, last, newest, refusal, now);
      links.add(link);
      last = Optional.of(link);
    }
    tx.journals().append(partnership, links, List.of());
    return links;
  }
}
