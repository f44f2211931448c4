package org.candour.config.example;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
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
    ExampleSuite suite = suiteOf(partnership, BundledFrameworks.newestVersion(partnership));
    return new BundledExamples(
        suite, suite.runner(framework, BankHolidays.of(framework.bankHolidays())));
  }

  /** Returns a version's inline examples together with those in its {@code examples.yaml}. */
  public static ExampleSuite suiteOf(PartnershipId partnership, int version) {
    FrameworkReadResult reading =
        new FrameworkReader().read(BundledFrameworks.text(partnership, version));
    Framework framework = reading.framework().orElseThrow();
    String beside = BundledFrameworks.examplesText(partnership, version);
    if (beside.isEmpty()) {
      return reading.examples();
    }
    FrameworkReadResult others =
        new FrameworkReader().examples(framework, beside.getBytes(StandardCharsets.UTF_8));
    others.orThrow();
    return reading.examples().and(others.examples());
  }
}
