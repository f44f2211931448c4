package org.candour.casework.mail;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.store.Store;
import org.candour.casework.store.mail.Outbox;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.opening.SandboxId;
import org.candour.tenancy.PartnershipId;
import org.candour.time.Civil;

/**
 * Supplies due emails from the outbox to the sending job, one at a time.
 *
 * <p>Each is claimed first, so that only one node sends it. If that node fails, the email is
 * supplied again with the same id.
 */
@ApplicationScoped
public class OutgoingMail {
  private static final String LEASE = "mail";

  /** The longest that batching may delay an email while items keep arriving. */
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private static final LocalTime DAILY = LocalTime.of(7, 0);

  private final Store store;
  private final Policies policies;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected OutgoingMail() {
    this.store = null;
    this.policies = null;
    this.clock = null;
  }

  @Inject
  public OutgoingMail(Store store, Policies policies, InstantSource clock) {
    this.store = store;
    this.policies = policies;
    this.clock = clock;
  }

  /**
   * Acquires the lease and returns the partnerships to process, or none if another node holds it.
   * Sandboxes are excluded.
   *
   * @param holder the name of this node
   * @param length the duration of the lease
   */
  public List<PartnershipId> turn(String holder, Duration length) {
    return sending().turn(LEASE, holder, length);
  }

  /** Claims and renders the next email. Empty if none is due or the partnership is closed. */
  public Optional<WrittenMail> next(PartnershipId p) {
    Optional<Optional<WrittenMail>> taken = take(p);
    while (taken.isPresent() && taken.get().isEmpty()) {
      taken = take(p); // nothing in that email still applied; try the next
    }
    return taken.flatMap(written -> written);
  }

  private Optional<Optional<WrittenMail>> take(PartnershipId p) {
    return store.untilDone(
        tx -> {
          Instant now = Clocks.now(clock, p, tx);
          PartnershipData data = new PartnershipData(p, tx, policies, now);
          if (data.closed() || SandboxId.is(p)) {
            return Optional.<Optional<WrittenMail>>empty();
          }
          List<OutboxRow> rows = tx.outbox().take(p, ready(now), now.plus(Sending.CLAIM));
          return rows.isEmpty()
              ? Optional.<Optional<WrittenMail>>empty()
              : Optional.of(new MailWriter(new Telling(p, tx, data, now)).write(rows));
        });
  }

  private static Outbox.Ready ready(Instant now) {
    Instant today = Civil.dayOf(now).atTime(DAILY).atZone(Civil.LONDON).toInstant();
    Instant daily =
        now.isBefore(today)
            ? Civil.dayOf(now).minusDays(1).atTime(DAILY).atZone(Civil.LONDON).toInstant()
            : today;
    return new Outbox.Ready(now, now.minus(Telling.QUIET), now.minus(LONGEST), daily);
  }

  /** Marks an email as accepted by the mail server. */
  public void sent(WrittenMail mail) {
    sending().sent(mail.partnership(), mail.id());
  }

  /** Records a failed delivery. A transient failure is retried. */
  public void failed(WrittenMail mail, WhyNotSent why) {
    sending().failed(mail.partnership(), mail.id(), why.code(), why.last());
  }

  private Sending sending() {
    return new Sending(store, clock);
  }
}
