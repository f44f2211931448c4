package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.mutation.RuleRegister;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.FieldKind;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Every bundled framework")
class BundledFrameworkContentTest {
  static Stream<PartnershipId> shipped() {
    return BundledFrameworks.partnerships().stream();
  }

  /** A partnership may use any version indefinitely, and its cases are validated against it. */
  @ParameterizedTest
  @MethodSource("shipped")
  void has_no_validation_errors_in_any_version(PartnershipId partnership) {
    for (int version = 1; version <= BundledFrameworks.newestVersion(partnership); version++) {
      FrameworkReadResult reading =
          new FrameworkReader().read(BundledFrameworks.text(partnership, version));
      assertEquals(
          List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
      assertEquals(partnership, reading.framework().orElseThrow().partnership());
      assertEquals(version, reading.framework().orElseThrow().version());
    }
  }

  /** An update is merged against the examples of the version that the partnership started from. */
  @ParameterizedTest
  @MethodSource("shipped")
  void has_examples_in_every_version(PartnershipId partnership) {
    for (int version = 1; version <= BundledFrameworks.newestVersion(partnership); version++) {
      assertThat(BundledFrameworks.examplesText(partnership, version))
          .as("examples of version %d", version)
          .contains("\nexamples:");
    }
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void has_no_text_for_an_unknown_version(PartnershipId partnership) {
    int next = BundledFrameworks.newestVersion(partnership) + 1;

    assertThatIllegalArgumentException().isThrownBy(() -> BundledFrameworks.text(partnership, 0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> BundledFrameworks.text(partnership, next));
  }

  /**
   * Apart from national rules and suggested practice, ids come from the inventory of each
   * partnership's documents.
   */
  @ParameterizedTest
  @MethodSource("shipped")
  void has_no_rule_that_the_inventory_does_not_know(PartnershipId partnership) {
    Set<String> unknown = new TreeSet<>(BundledFrameworks.framework(partnership).rules().keySet());
    unknown.removeAll(inventory());
    unknown.removeIf(id -> id.startsWith("NA-") || id.startsWith("SP-"));
    assertEquals(Set.of(), unknown);
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void cites_a_section_for_each_rule_and_says_it_in_a_sentence(PartnershipId partnership) {
    for (Rule rule : BundledFrameworks.framework(partnership).rules().values()) {
      assertFalse(rule.cites().section().isBlank(), rule.id().value());
      assertTrue(rule.text().endsWith("."), rule.id().value());
      rule.assumed().ifPresent(reading -> assertTrue(reading.endsWith("."), rule.id().value()));
    }
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void has_a_business_unit_that_runs_its_reviews(PartnershipId partnership) {
    assertFalse(BundledFrameworks.framework(partnership).businessUnitPosts().isEmpty());
  }

  @Test
  void names_every_step_as_a_task_and_as_completed_as_do_the_templates() {
    Stream.concat(
            BundledFrameworks.all().values().stream(),
            TemplateCatalogue.all().stream().map(template -> template.framework()))
        .flatMap(framework -> framework.pathways().stream())
        .flatMap(review -> review.steps().stream())
        .forEach(
            step -> {
              assertThat(step.labels().task()).as(step.id()).isPresent();
              assertThat(step.labels().done()).as(step.id()).isPresent();
            });
  }

  @Test
  void has_an_optional_time_in_every_chronology_as_do_the_templates() {
    assertThat(
            Stream.concat(
                    BundledFrameworks.all().values().stream(),
                    TemplateCatalogue.all().stream().map(template -> template.framework()))
                .flatMap(framework -> framework.pathways().stream())
                .flatMap(review -> review.questions())
                .filter(question -> question.kind() == FieldKind.CHRONOLOGY))
        .isNotEmpty()
        .allSatisfy(
            chronology ->
                assertThat(chronology.parts())
                    .anyMatch(part -> part.field().id().equals(Chronology.TIME) && !part.needed()));
  }

  private static Set<String> inventory() {
    return RuleRegister.rows().stream().map(RuleRegister.Row::id).collect(Collectors.toSet());
  }
}
