package org.candour.application.people.auth;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;

/**
 * The status of a user's session.
 *
 * @param ends when it expires without further activity, or when it ended
 * @param last whether the absolute timeout applies, so activity cannot extend it
 */
public record SessionState(PersonId person, Standing status, Instant ends, boolean last) {
  /** The request attribute that holds the state once the cookie has been checked. */
  public static final String OF_REQUEST = SessionState.class.getName();

  /** The request attribute that holds the error if the database was unavailable for that check. */
  public static final String NOT_KNOWN = OF_REQUEST + ".notKnown";

  /** Whether the session is active, or why it ended. */
  public enum Standing {
    SIGNED_IN,
    /** The idle timeout was reached. */
    IDLE,
    /** The absolute timeout was reached. */
    OVER,
    SIGNED_OUT
  }

  static SessionState of(SessionRow row, SessionLimits limits, Instant now) {
    Instant idle = row.seenAt().plus(limits.idle());
    Instant over = row.startedAt().plus(limits.longest());
    boolean last = !over.isAfter(idle);
    Instant ends = row.endedAt().orElse(last ? over : idle);
    if (row.endedAt().isPresent()) {
      return new SessionState(row.person(), Standing.SIGNED_OUT, ends, last);
    }
    Standing timedOut = last ? Standing.OVER : Standing.IDLE;
    Standing standing = now.isBefore(ends) ? Standing.SIGNED_IN : timedOut;
    return new SessionState(row.person(), standing, ends, last);
  }

  public boolean signedIn() {
    return status == Standing.SIGNED_IN;
  }
}
