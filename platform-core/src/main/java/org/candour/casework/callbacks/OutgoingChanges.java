package org.candour.casework.callbacks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.candour.casework.mail.Sending;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.opening.SandboxId;
import org.candour.engine.Engine;
import org.candour.tenancy.PartnershipId;

/**
 * Supplies due webhook messages from the outbox to the delivery job, one at a time. Each is claimed
 * first, like an email, so that only one node delivers it.
 */
@ApplicationScoped
public class OutgoingChanges {
  private static final String LEASE = "callbacks";

  private final Store store;
  private final Policies policies;
  private final InstantSource clock;
  private final PartnershipKeys keys;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected OutgoingChanges() {
    this.store = null;
    this.policies = null;
    this.clock = null;
    this.keys = null;
  }

  @Inject
  public OutgoingChanges(
      Store store, Policies policies, InstantSource clock, PartnershipKeys keys) {
    this.store = store;
    this.policies = policies;
    this.clock = clock;
    this.keys = keys;
  }

  /**
   * Acquires the delivery lease and returns the partnerships to process, in the same way as for
   * email.
   */
  public List<PartnershipId> turn(String holder, Duration length) {
    return sending().turn(LEASE, holder, length);
  }

  /** Claims the oldest due message and renders it. Empty if none is due. */
  public Optional<WrittenChange> next(PartnershipId p) {
    Optional<Optional<WrittenChange>> taken = take(p);
    while (taken.isPresent() && taken.get().isEmpty()) {
      taken = take(p); // that message was dropped or failed; try the next
    }
    return taken.flatMap(written -> written);
  }

  private Optional<Optional<WrittenChange>> take(PartnershipId p) {
    return store.untilDone(
        tx -> {
          Instant now = Clocks.now(clock, p, tx);
          if (SandboxId.is(p)) {
            return Optional.<Optional<WrittenChange>>empty();
          }
          Optional<OutboxRow> row = tx.outbox().takeForProgram(p, now, now.plus(Sending.CLAIM));
          return row.isEmpty()
              ? Optional.<Optional<WrittenChange>>empty()
              : Optional.of(
                  written(row.get(), new PartnershipData(p, tx, policies, now), p, tx, now));
        });
  }

  private Optional<WrittenChange> written(
      OutboxRow row, PartnershipData data, PartnershipId p, Store.Tx tx, Instant now) {
    Optional<CallbackRow> callback =
        tx.callbacks().all(p).stream().filter(its -> its.id().equals(row.callback())).findFirst();
    Optional<Told> told = callback.flatMap(its -> told(row, its, data, p, tx, now));
    Optional<SealedCallback.Opened> opened =
        callback.flatMap(its -> new SealedCallback(keys, p, its.id()).open(its, now));
    if (told.isEmpty()) {
      tx.outbox().end(p, List.of(row.id()), OutboxRow.State.DROPPED, "", now);
    } else if (opened.isEmpty()) {
      tx.outbox().end(p, List.of(row.id()), OutboxRow.State.FAILED, WhyNotTold.SEALED, now);
    }
    return told.flatMap(
        its ->
            opened.map(
                to ->
                    new WrittenChange(
                        p,
                        row.callback(),
                        row.mail(),
                        to.address(),
                        to.secrets(),
                        row.kind(),
                        its.at(),
                        its.reference())));
  }

  /** The time a change was recorded, and its case. */
  private record Told(Instant at, Optional<String> reference) {}

  /** Returns empty if the user who registered the webhook no longer has access to the case. */
  private static Optional<Told> told(
      OutboxRow row,
      CallbackRow callback,
      PartnershipData data,
      PartnershipId p,
      Store.Tx tx,
      Instant now) {
    if (row.kind().equals(CallbackDesk.FIRST)) {
      return Optional.of(new Told(callback.setAt(), Optional.empty()));
    }
    Optional<CaseRow> its = tx.cases().byId(p, row.subject());
    Optional<PartnershipData.Loaded> file =
        its.map(found -> data.caseFile(found, now))
            .filter(
                found ->
                    Engine.opens(found.caseFile(), found.assessment(), callback.person()).open());
    return file.stream()
        .flatMap(found -> found.journal().entries().stream())
        .filter(entry -> Long.toString(entry.place()).equals(row.occurrence()))
        .findFirst()
        .map(entry -> new Told(entry.stamp().recorded(), its.map(CaseRow::reference)));
  }

  /** Marks a message as accepted by the receiver. */
  public void sent(WrittenChange change) {
    sending().sent(change.partnership(), change.id());
  }

  /**
   * Records a failed delivery. A transient failure is retried. If it affects the whole endpoint,
   * that webhook's other messages are paused until the retry.
   */
  public void failed(WrittenChange change, WhyNotTold why) {
    PartnershipId p = change.partnership();
    sending()
        .failed(p, change.id(), why.code(), why.last())
        .filter(next -> why.lasting())
        .ifPresent(
            next ->
                store.untilDone(
                    tx -> {
                      tx.outbox().pause(p, change.callback(), next);
                      return next;
                    }));
  }

  private Sending sending() {
    return new Sending(store, clock);
  }
}
