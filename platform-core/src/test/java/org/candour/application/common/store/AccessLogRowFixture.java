package org.candour.application.common.store;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/** Creates {@link AccessLogRow} values for tests, with defaults for the other components. */
public final class AccessLogRowFixture {
  private AccessLogRowFixture() {}

  /** Creates an entry for a read of the whole. */
  public static AccessLogRow of(
      String id,
      PersonId person,
      Instant at,
      ReadKind kind,
      Optional<String> subject,
      String capacity,
      boolean refused) {
    return new AccessLogRow(id, person, at, kind, subject, "", capacity, refused);
  }
}
