package org.candour.application.messaging.mail;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/**
 * Supplies due emails from the outbox to the sending job, one at a time.
 *
 * <p>Each is claimed first, so that only one node sends it. If that node fails, the email is
 * supplied again with the same id.
 */
@SingletonBean
public class MailOutbox {
  private static final String LEASE = "mail";

  /** The longest that batching may delay an email while items keep arriving. */
  private static final Duration MAX_BATCH_DELAY = Duration.ofMinutes(10);

  private static final LocalTime DIGEST_TIME = LocalTime.of(7, 0);

  private final Store store;
  private final ReferenceDataCache cache;
  private final InstantSource clock;

  @Inject
  public MailOutbox(Store store, ReferenceDataCache cache, InstantSource clock) {
    this.store = store;
    this.cache = cache;
    this.clock = clock;
  }

  /**
   * Acquires the lease and returns the partnerships to process, or none if another node holds it.
   * Sandboxes are excluded.
   *
   * @param holder the name of this node
   * @param length the duration of the lease
   */
  public List<PartnershipId> acquirePartnerships(String holder, Duration length) {
    OutboxRepository.Ready ready = ready(Clocks.now(clock));
    return sending()
        .acquirePartnerships(
            pending -> pending.withEmailsDue(ready.now(), ready.quiet(), ready.daily()),
            LEASE,
            holder,
            length);
  }

  /**
   * Returns the partnerships with notices that have been sent but not yet recorded as given, or
   * none if another node holds the lease.
   */
  public List<PartnershipId> acquirePartnershipsWithNotices(String holder, Duration length) {
    return sending()
        .acquirePartnerships(
            pending -> pending.partnershipsWith(PendingWorkRepository.Work.NOTICES),
            LEASE,
            holder,
            length);
  }

  /** Claims and renders the next email. Empty if none is due or the partnership is closed. */
  public Optional<RenderedMail> next(PartnershipId partnership) {
    Optional<Optional<RenderedMail>> taken = claim(partnership);
    while (taken.isPresent() && taken.get().isEmpty()) {
      taken = claim(partnership); // nothing in that email still applied; try the next
    }
    return taken.flatMap(written -> written);
  }

  private Optional<Optional<RenderedMail>> claim(PartnershipId partnership) {
    return store.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(clock, partnership, tx);
          PartnershipData data = new PartnershipData(partnership, tx, cache, now);
          if (data.closed() || SandboxId.isSandbox(partnership)) {
            return Optional.<Optional<RenderedMail>>empty();
          }
          List<OutboxRow> rows =
              tx.repository(OutboxRepository.class)
                  .claimMail(partnership, ready(now), now.plus(OutboxDelivery.CLAIM));
          return rows.isEmpty()
              ? Optional.<Optional<RenderedMail>>empty()
              : Optional.of(
                  new MailComposer(new MailEnqueuer(partnership, tx, data, now)).write(rows));
        });
  }

  private static OutboxRepository.Ready ready(Instant now) {
    LocalDate day = LondonTime.dayOf(now);
    Instant today = LondonTime.at(day, DIGEST_TIME);
    Instant daily = now.isBefore(today) ? LondonTime.at(day.minusDays(1), DIGEST_TIME) : today;
    return new OutboxRepository.Ready(
        now, now.minus(MailEnqueuer.QUIET_PERIOD), now.minus(MAX_BATCH_DELAY), daily);
  }

  /** Marks an email as accepted by the mail server. */
  public void markSent(RenderedMail mail) {
    sending().markSent(mail.partnership(), mail.id());
  }

  /** Records a failed delivery. A transient failure is retried. */
  public void markFailed(RenderedMail mail, MailFailure failure) {
    sending()
        .markFailed(
            mail.partnership(), mail.id(), failure.code(), failure.permanent(), Duration.ZERO);
  }

  private OutboxDelivery sending() {
    return new OutboxDelivery(store, clock);
  }
}
