package org.candour.edge;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.store.LostRace;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoreAway;
import org.candour.proof.Octets;

/**
 * Applies rate limits by user and IP address. Each node checks its in-memory buckets first, so that
 * a flood does not reach the database. Requests that pass are then counted in the database, across
 * all nodes.
 */
@ApplicationScoped
public class Paces {
  private static final Logger LOG = Logger.getLogger(Paces.class.getName());

  /** The number of requests between clean-ups of full buckets. */
  private static final int TIDIED = 100;

  private final Buckets buckets = new Buckets();
  private final AtomicInteger askings = new AtomicInteger();
  private final Sender sender;
  private final InstantSource clock;
  private final Store store;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Paces() {
    this.sender = null;
    this.clock = null;
    this.store = null;
  }

  @Inject
  public Paces(InstantSource clock, Store store) {
    this.sender = new Sender(PublicAddress.ofThisService().origin().isPresent());
    this.clock = clock;
    this.store = store;
  }

  /**
   * A token bucket.
   *
   * @param holds its capacity
   * @param one the time it takes to refill one token
   */
  private record Bucket(String name, int holds, Duration one) {
    static Bucket of(Pace pace, String who, int times) {
      return new Bucket(pace + " " + who, pace.atOnce() * times, pace.one().dividedBy(times));
    }

    /** Hashes the name, so that the database does not reveal who requested what, or from where. */
    Octets hash() {
      return Octets.utf8(name).sha256();
    }
  }

  /** Returns the buckets of the user, if signed in, and of the client's IP address. */
  private List<Bucket> buckets(Pace pace, HttpServletRequest request) {
    List<Bucket> all = new ArrayList<>();
    Principal person = request.getUserPrincipal();
    if (person != null && pace != Pace.SIGN_IN) {
      all.add(Bucket.of(pace, "person " + person.getName(), 1));
    }
    all.add(Bucket.of(pace, "address " + sender.of(request), Pace.OFFICE));
    return all;
  }

  /**
   * Takes a token. Returns how long the caller has to wait, or empty if the request may proceed.
   */
  public Optional<Duration> wait(Pace pace, HttpServletRequest request) {
    Instant now = clock.instant();
    List<Bucket> asked = buckets(pace, request);
    for (Bucket one : asked) {
      Optional<Duration> here = buckets.take(one.name(), one.holds(), one.one(), now);
      if (here.isPresent()) {
        return here;
      }
    }
    boolean tidy = askings.incrementAndGet() % TIDIED == 0;
    return store.untilDone(tx -> together(asked, tidy, tx.asked()));
  }

  private static Optional<Duration> together(List<Bucket> asked, boolean tidy, Store.Asked all) {
    if (tidy) {
      all.forget();
    }
    for (Bucket one : asked) {
      Optional<Duration> there = all.take(one.hash(), one.holds(), one.one());
      if (there.isPresent()) {
        return there;
      }
    }
    return Optional.empty();
  }

  /**
   * Refunds the token of a request for something that does not exist, as it cost nothing. Sign-in
   * is never refunded, because failed guesses are what must be slowed down.
   */
  void giveBack(Pace pace, HttpServletRequest request) {
    if (pace == Pace.SIGN_IN) {
      return;
    }
    List<Bucket> asked = buckets(pace, request);
    asked.forEach(one -> buckets.giveBack(one.name(), one.one()));
    try {
      store.inTransaction(
          tx -> {
            asked.forEach(one -> tx.asked().giveBack(one.hash(), one.one()));
            return asked;
          });
    } catch (LostRace | StoreAway e) {
      LOG.log(Level.FINE, "it counts, though it was for nothing", e); // the response is unaffected
    }
  }
}
