package org.candour.config.mutation;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.config.BundledFrameworks;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.ErrorCollector;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;

/** Caches the rule coverage of each bundled framework, because computing it runs every example. */
final class RuleCoverageCache {
  private static final Map<PartnershipId, RuleCoverage> MADE = new ConcurrentHashMap<>();

  private RuleCoverageCache() {}

  static RuleCoverage of(PartnershipId partnership) {
    return MADE.computeIfAbsent(partnership, RuleCoverageCache::compute);
  }

  private static RuleCoverage compute(PartnershipId partnership) {
    Framework framework = BundledFrameworks.framework(partnership);
    return new RuleCoverage(
        BoundedYamlParser.parse(BundledFrameworks.text(partnership), new ErrorCollector())
            .orElseThrow()
            .root(),
        framework,
        BundledFrameworks.examples(partnership),
        BankHolidays.of(framework.bankHolidays()));
  }
}
