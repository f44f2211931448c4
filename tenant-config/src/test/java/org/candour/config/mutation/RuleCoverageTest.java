package org.candour.config.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.Sample;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.example.ExampleResult;
import org.candour.config.mutation.RuleCoverage.Coverage;
import org.candour.config.register.RuleEvidence;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the rule coverage and mutation score of the bundled frameworks' examples.
 *
 * <p>A rule is covered if one of its examples fails when the rule is removed. This is required of a
 * rule that {@code register/rules.csv} says must be enforced or calculated, in topics A to C or E
 * to P, if its evidence is {@code enforced} and names an example. {@code register/open.txt} lists
 * the exceptions.
 *
 * <p>The examples must also detect 85% of mutations, such as a limit shifted by one or a wider
 * quorum. Parts that have {@code replaced by} are not mutated.
 *
 * <p>By default a seeded sample of positions is mutated. {@code -Dcandour.proof=whole} mutates
 * every position, prints coverage by topic and kind, and lists the gaps. Setting {@code
 * -Dcandour.proof.of=} to a partnership's code limits the run to that partnership.
 */
@Tag("sampled")
@DisplayName("Coverage of the bundled frameworks' examples")
class RuleCoverageTest {
  private static final boolean WHOLE = "whole".equals(System.getProperty("candour.proof"));
  private static final int SAMPLE = 15;
  private static final String ONLY = System.getProperty("candour.proof.of", "");
  private static final long SEED = 20260302L;

  /** The percentage of mutations that must be detected. */
  private static final int FLOOR = 85;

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
  void every_example_of_an_earlier_version_passes(PartnershipId partnership) {
    for (int version = 1; version < BundledFrameworks.newestVersion(partnership); version++) {
      Framework framework = BundledFrameworks.framework(partnership, version);
      assertEquals(
          List.of(),
          BundledFrameworks.examples(partnership, version)
              .run(framework, BankHolidays.of(framework.bankHolidays()))
              .stream()
              .filter(result -> !result.passed())
              .filter(result -> !expectsAnEarlySurvey(result))
              .map(ExampleResult::summary)
              .toList());
    }
  }

  /**
   * Uncovered rules are listed by id, so that any change to the list is deliberate. A rule that is
   * only recorded or shown refuses nothing, and examples cannot reach a release.
   */
  @ParameterizedTest
  @MethodSource("shipped")
  void covers_every_enforced_or_calculated_rule_except_those_listed_as_open(
      PartnershipId partnership) {
    List<String> enforced =
        RuleEvidence.all().stream()
            .filter(RuleEvidence::isEnforcedByExample)
            .map(RuleEvidence::rule)
            .toList();
    List<String> rules =
        RuleRegister.rows().stream()
            .filter(row -> row.partnership().equals(partnership.value()) && row.required())
            .map(RuleRegister.Row::id)
            .filter(enforced::contains)
            .toList();
    Set<String> required = Set.copyOf(Sample.of(2, rules));
    Map<String, Coverage> carried = RuleCoverageCache.of(partnership).coverage(required);
    Set<String> not = new TreeSet<>();
    carried.forEach(
        (rule, how) -> {
          if (how != Coverage.YES) {
            not.add(rule);
          }
        });
    Set<String> open = new TreeSet<>(open());
    open.retainAll(required);
    assertEquals(open, not);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("shipped")
  void detects_mutations_of_the_framework(PartnershipId partnership) {
    RuleCoverage proof = RuleCoverageCache.of(partnership);
    RuleCoverage.MutationReport bent = proof.runMutations(WHOLE ? Integer.MAX_VALUE : SAMPLE, SEED);
    if (WHOLE) {
      RuleCoveragePrinter.print(partnership, proof, bent);
    }
    assertTrue(
        bent.detectedPercent() >= FLOOR,
        () -> bent.detectedPercent() + " % of " + bent.tried() + " noticed: " + bent.unnoticed());
  }

  static List<String> open() {
    try (InputStream in =
        Objects.requireNonNull(RuleCoverageTest.class.getResourceAsStream("/register/open.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /** Two rows of Dudley's versions 4 and 5 expect what only an early API client may do. */
  private static boolean expectsAnEarlySurvey(ExampleResult result) {
    return result
        .summary()
        .contains("Expected it to be admitted, but it was refused for [DU-H-22]");
  }
}
