package org.candour.signin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.candour.casework.secret.Seal;
import org.candour.casework.secret.Secret;
import org.candour.casework.store.SessionRow;
import org.candour.casework.store.Store;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;

/**
 * Manages browser sessions. Each is identified by the hash of a secret that only the browser holds.
 * It is looked up on every request, so ending it takes effect on all nodes at once.
 */
@ApplicationScoped
public class Sessions {
  private static final String TICKET = "ticket";
  private static final int HANDLE = 16;

  /** How long an ended session is retained, so that a late form can be saved for its user. */
  private static final Duration REMEMBERED = Duration.ofDays(1);

  /**
   * How many times per idle period the last-seen time is updated, to avoid a write on every
   * request.
   */
  private static final int TIMES_WRITTEN = 30;

  private final Store store;
  private final InstantSource clock;
  private final SessionLimits limits;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Sessions() {
    this.store = null;
    this.clock = null;
    this.limits = null;
  }

  @Inject
  public Sessions(Store store, InstantSource clock, SessionLimits limits) {
    this.store = store;
    this.clock = clock;
    this.limits = limits;
  }

  /**
   * Starts a session for a user who has just authenticated and returns a fresh secret for their
   * browser.
   *
   * @param ticket what the identity provider needs to end its own session at sign-out
   */
  public Secret begin(PersonId person, Optional<String> ticket) {
    Secret secret = Secret.made();
    Instant now = now();
    SessionRow row =
        new SessionRow(
            secret.hash(),
            person,
            now,
            now,
            Optional.empty(),
            ticket.map(Octets::utf8).map(seal(secret)::close));
    store.untilSure(
        tx -> {
          if (tx.sessions().find(row.id()).isEmpty()) {
            tx.sessions().begin(row);
          }
          return tx.sessions().forget(now.minus(limits.longest()).minus(REMEMBERED));
        });
    return secret;
  }

  /** Returns the session's state and extends its idle timeout. */
  public Optional<SessionState> enter(Secret secret) {
    Instant now = now();
    return store.untilSure(
        tx -> {
          Optional<SessionRow> row = tx.sessions().find(secret.hash());
          boolean write =
              row.filter(r -> SessionState.of(r, limits, now).signedIn())
                  .filter(
                      r -> !now.isBefore(r.seenAt().plus(limits.idle().dividedBy(TIMES_WRITTEN))))
                  .isPresent();
          if (write) {
            tx.sessions().seen(secret.hash(), now);
          }
          return row.map(r -> SessionState.of(write ? seen(r, now) : r, limits, now));
        });
  }

  /** Returns the session's state without extending it. */
  public Optional<SessionState> look(Secret secret) {
    Instant now = now();
    return store.untilSure(
        tx -> tx.sessions().find(secret.hash()).map(r -> SessionState.of(r, limits, now)));
  }

  /** The ticket that the session began with; empty in the demo and after signing out. */
  public Optional<String> ticket(Secret secret) {
    return store
        .untilSure(tx -> tx.sessions().find(secret.hash()))
        .flatMap(SessionRow::ticket)
        .flatMap(seal(secret)::open)
        .map(Octets::utf8);
  }

  /** Ends the session and returns the ticket for signing out at the identity provider. */
  public Optional<String> end(Secret secret) {
    Instant now = now();
    return store
        .untilDone(
            tx -> {
              Optional<SessionRow> row = tx.sessions().find(secret.hash());
              return tx.sessions().end(secret.hash(), now)
                  ? row.flatMap(SessionRow::ticket)
                  : Optional.<Octets>empty();
            })
        .flatMap(seal(secret)::open)
        .map(Octets::utf8);
  }

  /** Lists the user's active sessions, newest first. */
  public List<SignedIn> everywhere(Secret here) {
    Instant now = now();
    return store.untilDone(
        tx ->
            theirs(tx, here, now).stream()
                .map(
                    row ->
                        new SignedIn(
                            handle(row),
                            row.startedAt(),
                            row.seenAt(),
                            row.id().equals(here.hash())))
                .toList());
  }

  /**
   * Ends the user's other sessions, never the current one.
   *
   * @param handle the session to end; empty for all
   * @return the number ended
   */
  public int endElsewhere(Secret here, Optional<String> handle) {
    Instant now = now();
    return store.untilDone(
        tx ->
            (int)
                theirs(tx, here, now).stream()
                    .filter(row -> !row.id().equals(here.hash()))
                    .filter(row -> handle.map(handle(row)::equals).orElse(true))
                    .filter(row -> tx.sessions().end(row.id(), now))
                    .count());
  }

  private List<SessionRow> theirs(Store.Tx tx, Secret here, Instant now) {
    return tx.sessions().find(here.hash()).stream()
        .filter(row -> SessionState.of(row, limits, now).signedIn())
        .flatMap(row -> tx.sessions().open(row.person()).stream())
        .filter(row -> SessionState.of(row, limits, now).signedIn())
        .toList();
  }

  /**
   * Derives a public handle by hashing the row's key, which is itself the hash of the browser's
   * secret.
   */
  private static String handle(SessionRow row) {
    return Secret.hash(row.id().array()).hex().substring(0, HANDLE);
  }

  public SessionLimits limits() {
    return limits;
  }

  private static SessionRow seen(SessionRow row, Instant now) {
    return new SessionRow(
        row.id(), row.person(), row.startedAt(), now, row.endedAt(), row.ticket());
  }

  private static Seal seal(Secret secret) {
    return Seal.of(secret, TICKET, TICKET);
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MICROS);
  }
}
