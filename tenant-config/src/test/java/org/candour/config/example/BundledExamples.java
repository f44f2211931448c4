package org.candour.config.example;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.config.BundledFrameworks;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Test fixture: the examples of a bundled framework's newest version. Tests share the runner, so
 * each setup is played once.
 */
public record BundledExamples(ExampleSuite suite, ExampleRunner runner) {
  private static final Map<PartnershipId, BundledExamples> LOADED = new ConcurrentHashMap<>();

  public static BundledExamples of(PartnershipId partnership) {
    return LOADED.computeIfAbsent(partnership, BundledExamples::load);
  }

  private static BundledExamples load(PartnershipId partnership) {
    Framework framework = BundledFrameworks.framework(partnership);
    ExampleSuite suite = BundledFrameworks.examples(partnership);
    return new BundledExamples(
        suite, suite.runner(framework, BankHolidays.of(framework.bankHolidays())));
  }
}
