package org.candour.config.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.example.BundledExamples;
import org.candour.config.example.ExampleResult;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the bundled frameworks' examples, and measures their mutation score.
 *
 * <p>The examples must detect 85% of mutations, such as a limit shifted by one or a wider quorum.
 * Parts that have {@code replaced by} are not mutated.
 *
 * <p>By default a seeded sample of positions is mutated. {@code -Dcandour.proof=whole} mutates
 * every position and lists the gaps. Setting {@code -Dcandour.proof.of=} to a partnership's code
 * limits the run to that partnership.
 */
@Tag("sampled")
@DisplayName("Coverage of the bundled frameworks' examples")
class RuleCoverageTest {
  private static final boolean WHOLE = "whole".equals(System.getProperty("candour.proof"));
  private static final int SAMPLE = 15;
  private static final String ONLY = System.getProperty("candour.proof.of", "");
  private static final long SEED = 20260302L;

  /**
   * One example of Kent's version 1 notifies the national Panel late, and expects the policy's
   * date. The review is held to the Panel's earlier date, which is counted from becoming aware.
   */
  private static final String HELD_TO_NATIONAL_DATE =
      "Once decided, the outcome is due on day 15: Due by KE-H-07: expected “2026-04-16”, but it is"
          + " “2026-04-14”.";

  static Stream<PartnershipId> shipped() {
    return BundledFrameworks.partnerships().stream()
        .filter(partnership -> ONLY.isEmpty() || partnership.value().equals(ONLY));
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void every_example_passes(PartnershipId partnership) {
    assertEquals(
        List.of(),
        RuleCoverageCache.of(partnership).failing().stream().map(ExampleResult::summary).toList());
  }

  /** Cases that began under an earlier version still use it. */
  @ParameterizedTest
  @MethodSource("org.candour.config.Sample#partnerships")
  @Tag("long")
  void every_example_of_an_earlier_version_passes(PartnershipId partnership) {
    for (int version = 1; version < BundledFrameworks.newestVersion(partnership); version++) {
      Framework framework = BundledFrameworks.framework(partnership, version);
      boolean notifiesLate = partnership.value().equals("kent") && version == 1;
      assertEquals(
          List.of(),
          BundledExamples.suiteOf(partnership, version)
              .run(framework, BankHolidays.of(framework.bankHolidays()))
              .stream()
              .filter(result -> !result.passed())
              .filter(result -> !expectsAnEarlySurvey(result))
              .map(ExampleResult::summary)
              .filter(summary -> !(notifiesLate && summary.endsWith(HELD_TO_NATIONAL_DATE)))
              .toList());
    }
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("shipped")
  void detects_mutations_of_the_framework(PartnershipId partnership) {
    RuleCoverage proof = RuleCoverageCache.of(partnership);
    RuleCoverage.MutationReport bent = proof.runMutations(WHOLE ? Integer.MAX_VALUE : SAMPLE, SEED);
    if (WHOLE) {
      bent.unnoticed().forEach(gap -> System.out.println(partnership.value() + " " + gap));
    }
    assertTrue(
        bent.detectedPercent() >= RuleCoverage.floor(WHOLE),
        () -> bent.detectedPercent() + " % of " + bent.tried() + " noticed: " + bent.unnoticed());
  }

  /** Two rows of Dudley's versions 4 and 5 expect what only an early API client may do. */
  private static boolean expectsAnEarlySurvey(ExampleResult result) {
    return result
        .summary()
        .contains("Expected it to be admitted, but it was refused for [DU-H-22]");
  }
}
