package org.candour.config.mutation;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.domain.tenancy.PartnershipId;

/** Caches the rule coverage of each bundled framework, because computing it runs every example. */
final class RuleCoverageCache {
  private static final Map<PartnershipId, RuleCoverage> MADE = new ConcurrentHashMap<>();

  private RuleCoverageCache() {}

  static RuleCoverage of(PartnershipId partnership) {
    return MADE.computeIfAbsent(partnership, RuleCoverageCache::compute);
  }

  private static RuleCoverage compute(PartnershipId partnership) {
    EnforcementProof bundled = EnforcementProof.of(partnership);
    return new RuleCoverage(
        bundled.document(), bundled.unchanged(), bundled.examples(), bundled.calendar());
  }
}
