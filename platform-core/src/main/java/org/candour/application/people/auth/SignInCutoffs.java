package org.candour.application.people.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Tells whether a sign-in is older than the last time that a business unit ended its user's
 * sessions. Bearer tokens and the OIDC provider's own session are not stored here, so they cannot
 * be deleted; they are refused by their age instead.
 *
 * <p>The cut-offs are read from each partnership's journal. For tokens they are cached for {@link
 * #MAX_DELAY}, so that an API request costs no further transaction.
 */
@SingletonBean
public class SignInCutoffs {
  /** How long a node may go on accepting a token after its user's sessions were ended. */
  public static final Duration MAX_DELAY = Duration.ofSeconds(5);

  private static final int MAX_CACHED = 10_000;

  private final Store store;
  private final ReferenceDataCache referenceData;
  private final InstantSource clock;
  private final Cache<PartnershipId, Map<PersonId, Instant>> cutoffs;
  private final Cache<PersonId, List<PartnershipId>> memberships;

  @Inject
  public SignInCutoffs(Store store, ReferenceDataCache referenceData, InstantSource clock) {
    this.store = store;
    this.referenceData = referenceData;
    this.clock = clock;
    this.cutoffs = shortLived(clock);
    this.memberships = shortLived(clock);
  }

  private static <K, V> Cache<K, V> shortLived(InstantSource clock) {
    return Caffeine.newBuilder()
        .maximumSize(MAX_CACHED)
        .expireAfterWrite(MAX_DELAY)
        .ticker(() -> Duration.ofMillis(clock.millis()).toNanos())
        .build();
  }

  /** Whether a browser must authenticate again. One session serves all of a user's partnerships. */
  public boolean refusesSignIn(PersonId account, Instant authenticated) {
    return partnershipsOf(account).stream()
        .anyMatch(id -> refuses(read(id), account, authenticated));
  }

  /**
   * Whether a token is refused. One partnership's cut-off does not apply to a request for another.
   *
   * @param partnership the one that the request names. A request that names none, or a sandbox, can
   *     show data from any of the user's partnerships, so all their cut-offs apply
   */
  public boolean refusesToken(
      PersonId account, Instant authenticated, Optional<PartnershipId> partnership) {
    return partnership
        .filter(id -> !SandboxId.isSandbox(id))
        .map(List::of)
        .orElseGet(() -> cached(memberships, account, this::partnershipsOf))
        .stream()
        .anyMatch(id -> refuses(cached(cutoffs, id, this::read), account, authenticated));
  }

  /** Loads outside the cache's lock, so that requests do not queue behind a slow database. */
  private static <K, V> V cached(Cache<K, V> cache, K key, Function<K, V> load) {
    V value = cache.getIfPresent(key);
    if (value == null) {
      value = load.apply(key);
      cache.put(key, value);
    }
    return value;
  }

  private static boolean refuses(
      Map<PersonId, Instant> cutoffs, PersonId account, Instant authenticated) {
    return authenticated.isBefore(cutoffs.getOrDefault(account, Instant.MIN));
  }

  private List<PartnershipId> partnershipsOf(PersonId account) {
    return store.inIdempotentTransaction(tx -> tx.appointments().partnershipsOf(account));
  }

  /** Returns the latest cut-off of each account that has one. */
  private Map<PersonId, Instant> read(PartnershipId partnership) {
    Map<PersonId, Instant> latest = new HashMap<>();
    for (JournalEntry entry : store.inIdempotentTransaction(tx -> journal(partnership, tx))) {
      if (entry.event() instanceof PersonEvent.SessionsEnded ended) {
        latest.put(ended.account(), entry.metadata().recorded());
      }
    }
    return latest;
  }

  private List<JournalEntry> journal(PartnershipId partnership, Store.Tx tx) {
    if (tx.partnerships().newest(partnership).isEmpty()) {
      return List.of();
    }
    return new PartnershipData(partnership, tx, referenceData, Clocks.now(clock))
        .withoutPersonalValues(
            JournalSubject.ofPartnership(partnership.value()), Ids.ofPartnership(partnership));
  }
}
