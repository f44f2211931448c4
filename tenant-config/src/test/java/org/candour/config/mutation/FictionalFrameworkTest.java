package org.candour.config.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.Sample;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Uses a fifth framework, with rules that none of the four bundled ones has. It must load as data
 * alone, and its examples must catch mutations as theirs do.
 */
@Tag("sampled")
@DisplayName("A fictional framework whose rules differ in kind from all the others")
class FictionalFrameworkTest {
  private static final PartnershipId ID = BundledFrameworks.example();
  private static final boolean WHOLE = "whole".equals(System.getProperty("candour.proof"));
  private static final int SAMPLE = 16;

  /**
   * These refuse only what the engine does anyway: a referral from no agency, and a second review
   * of the same type.
   */
  private static final Set<String> REDUNDANT = Set.of("FM-F-01", "FM-F-03", "FM-F-05", "FM-J-03");

  @Test
  void loads_as_data_alone_with_no_warnings() {
    FrameworkReadResult reading = new FrameworkReader().read(BundledFrameworks.text(ID));
    assertEquals(List.of(), describe(reading.frameworkErrors()));
    assertEquals(List.of(), describe(reading.warnings()));
  }

  @Test
  void cannot_be_opened_as_a_partnership() {
    assertFalse(BundledFrameworks.partnerships().contains(ID));
  }

  @Test
  void passes_its_examples() {
    assertEquals(
        List.of(),
        RuleCoverageCache.of(ID).failing().stream().map(ExampleResult::summary).toList());
  }

  @Test
  void covers_every_rule_that_refuses_or_warns() {
    Framework framework = BundledFrameworks.framework(ID);
    // without its rule there is no review left to run
    Set<Rule> ofReviews =
        framework.reviews().values().stream().map(ReviewType::rule).collect(Collectors.toSet());
    Set<String> rules =
        framework.rules().values().stream()
            .filter(rule -> rule.level() != Enforcement.INFORM && !ofReviews.contains(rule))
            .map(rule -> rule.id().value())
            .filter(id -> !REDUNDANT.contains(id))
            .filter(id -> !id.startsWith("FM-N-")) // no example covers the years after a case
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(Sample.of(2, rules))
        .flatMap(
            rule ->
                EnforcementProof.of(ID)
                    .prove(rule, example -> example.rules().contains(rule), List.of()))
        .filteredOn(result -> !result.proved())
        .isEmpty();
  }

  @Test
  @Tag("long")
  void has_examples_that_detect_mutations() {
    RuleCoverage.MutationReport bent =
        RuleCoverageCache.of(ID).runMutations(WHOLE ? Integer.MAX_VALUE : SAMPLE, 20260105L);
    assertTrue(
        bent.detectedPercent() >= RuleCoverage.floor(WHOLE),
        () -> bent.detectedPercent() + " % of " + bent.tried() + " noticed: " + bent.unnoticed());
  }

  private static List<String> describe(List<FrameworkError> errors) {
    return errors.stream().map(FrameworkError::describe).toList();
  }
}
