package org.candour.application.messaging.mail;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Outbox delivery logic shared by emails and webhooks: leasing, and recording success or failure.
 */
public record OutboxDelivery(Store store, InstantSource clock) {
  /**
   * How long a claimed message stays reserved. Longer than one delivery can take with all its
   * timeouts.
   */
  public static final Duration CLAIM = Duration.ofMinutes(15);

  /**
   * Acquires the lease and returns the partnerships with messages due, or none if another node
   * holds it. Sandboxes are excluded.
   *
   * @param holder the name of this node
   * @param length the duration of the lease
   */
  public List<PartnershipId> acquirePartnerships(
      Function<PendingWorkRepository, List<PartnershipId>> due,
      String lease,
      String holder,
      Duration length) {
    return store.inTransactionWithRetry(
        tx ->
            tx.repository(LeaseRepository.class).tryLease(lease, holder, length)
                ? due.apply(tx.repository(PendingWorkRepository.class)).stream()
                    .filter(partnership -> !SandboxId.isSandbox(partnership))
                    .toList()
                : List.of());
  }

  /**
   * Marks a message as delivered. Retries until the commit is certain, because otherwise the
   * message would be sent again.
   */
  public void markSent(PartnershipId partnership, String id) {
    store.inIdempotentTransaction(
        tx -> {
          tx.repository(OutboxRepository.class)
              .endMessage(
                  partnership, id, OutboxRow.State.SENT, "", Clocks.now(clock, partnership, tx));
          return id;
        });
  }

  /** Records a failed delivery whose retry must wait at least this long. */
  public Optional<Instant> markFailed(
      PartnershipId partnership, String id, String reason, boolean permanent, Duration wait) {
    return store.inIdempotentTransaction(
        tx -> {
          Instant now = Clocks.now(clock, partnership, tx);
          Optional<Instant> next =
              permanent ? Optional.empty() : nextAttempt(tx, partnership, id, now, wait);
          next.ifPresentOrElse(
              then ->
                  tx.repository(OutboxRepository.class).retryLater(partnership, id, reason, then),
              () ->
                  tx.repository(OutboxRepository.class)
                      .endMessage(partnership, id, OutboxRow.State.FAILED, reason, now));
          return next;
        });
  }

  private static Optional<Instant> nextAttempt(
      Store.Tx tx, PartnershipId partnership, String id, Instant now, Duration wait) {
    Instant earliest = now.plus(wait);
    return tx.repository(OutboxRepository.class).of(partnership, id).stream()
        .findFirst()
        .flatMap(row -> RetrySchedule.next(row, now))
        .map(due -> due.isBefore(earliest) ? earliest : due);
  }
}
