package org.candour.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.crypto.Secret;
import org.candour.application.people.auth.SessionState;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * Makes a partnership's pages wait for {@link Admission} before their session is looked up.
 * Otherwise the waiting pages of an overloaded node would take every database connection.
 *
 * <p>The queue needs a user, so this remembers whose each session was. That never signs anyone in.
 * A session that is new to the node is looked up first, so that made-up cookies count as one user.
 */
@SingletonBean
public class QueuedSessions {
  private static final String PARTNERSHIP_PAGES = "/p/";
  private static final Duration LIFETIME = Duration.ofHours(1);
  private static final int MAX_SIZE = 20_000;

  private final Admission admission;

  /** By the hash of the session's secret. */
  private final Cache<ByteString, PersonId> users =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .expireAfterAccess(LIFETIME)
          .maximumSize(MAX_SIZE)
          .build();

  @Inject
  QueuedSessions(Admission admission) {
    this.admission = admission;
  }

  /** Looks a session up when its request's turn comes. Empty if the request is refused. */
  public Optional<SessionState> lookUp(
      HttpServletRequest request,
      String path,
      Secret secret,
      Supplier<Optional<SessionState>> lookUp) {
    ByteString session = secret.hash();
    PersonId known = users.getIfPresent(session);
    if (known != null
        && path.startsWith(PARTNERSHIP_PAGES)
        && !admission.admit(request, path.split("/", 4)[2], known.value())) {
      return Optional.empty();
    }
    Optional<SessionState> found;
    try {
      found = lookUp.get();
    } catch (RuntimeException failure) {
      admission.giveWay(); // the request may now end before it reaches any filter
      throw failure;
    }
    if (found.filter(SessionState::signedIn).isEmpty()) {
      users.invalidate(session);
    } else if (known == null) {
      users.put(session, found.get().person());
    }
    return found;
  }
}
