package org.candour.engine.access;

import java.time.LocalDate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.tenancy.PersonId;

/**
 * Each person's latest access profile under one set of appointments. Every access check needs a
 * profile, and deriving one resolves every seat of every framework version. Thread-safe.
 */
final class LatestProfiles {
  private record Latest(FrameworkHistory frameworks, AccessProfile profile) {}

  private final Map<PersonId, Latest> byPerson = new ConcurrentHashMap<>();

  @SuppressWarnings("ReferenceEquality") // comparing frameworks costs more than deriving a profile
  AccessProfile get(
      FrameworkHistory frameworks,
      PersonId person,
      LocalDate day,
      Supplier<AccessProfile> derivation) {
    Latest latest = byPerson.get(person);
    if (latest == null
        || latest.frameworks() != frameworks
        || !latest.profile().day().equals(day)) {
      latest = new Latest(frameworks, derivation.get());
      byPerson.put(person, latest);
    }
    return latest.profile();
  }
}
