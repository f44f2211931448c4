package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.policytext.PolicyTemplate;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A template for a new partnership")
class TemplateCatalogueTest {
  private static final TemplateParameters NEW =
      new TemplateParameters(
          new PartnershipId("ashmere"),
          "Ashmere \"Safe\": Children #1 \\ Co",
          "england-and-wales",
          LocalDate.of(2026, 12, 24));

  static Stream<Named<PolicyTemplate>> templates() {
    return TemplateCatalogue.all().stream().map(TemplateCatalogueTest::named);
  }

  /** Without a name, JUnit would print the template's whole framework for each test. */
  private static Named<PolicyTemplate> named(PolicyTemplate template) {
    return Named.of(template.id(), template);
  }

  private static FrameworkReadResult read(PolicyTemplate template) {
    return read(template, NEW);
  }

  private static FrameworkReadResult read(
      PolicyTemplate template, TemplateParameters templateParameters) {
    return new FrameworkReader()
        .read(
            TemplateCatalogue.firstVersionText(template.id(), templateParameters)
                .getBytes(StandardCharsets.UTF_8),
            UploadContext.to(templateParameters.partnership(), templateParameters.from()));
  }

  @ParameterizedTest
  @MethodSource("templates")
  void becomes_the_partnerships_own_without_an_error_or_a_warning(PolicyTemplate template) {
    FrameworkReadResult reading = read(template);
    assertEquals(
        List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
    assertEquals(List.of(), reading.warnings().stream().map(FrameworkError::describe).toList());
    Framework framework = reading.framework().orElseThrow();
    assertEquals(NEW.name(), framework.name());
    assertEquals(NEW.partnership(), framework.partnership());
    assertEquals(NEW.from(), framework.inForceFrom());
    assertFalse(framework.businessUnitPosts().isEmpty());
  }

  /** The templates share their examples, so they take the regions in turn. */
  static Stream<Arguments> templatesInRegions() {
    List<PolicyTemplate> templates = TemplateCatalogue.all();
    List<String> regions = BankHolidays.regions().stream().sorted().toList();
    return IntStream.range(0, templates.size())
        .mapToObj(i -> Arguments.of(named(templates.get(i)), regions.get(i % regions.size())));
  }

  @ParameterizedTest
  @MethodSource("templatesInRegions")
  void passes_its_examples(PolicyTemplate template, String region) {
    TemplateParameters templateParameters =
        new TemplateParameters(NEW.partnership(), NEW.name(), region, NEW.from());
    Framework framework = read(template, templateParameters).framework().orElseThrow();
    assertEquals(region, framework.bankHolidays());
    FrameworkReadResult examples =
        new FrameworkReader()
            .examples(
                framework,
                TemplateCatalogue.examples(template.id(), templateParameters)
                    .getBytes(StandardCharsets.UTF_8));
    assertEquals(
        List.of(), examples.frameworkErrors().stream().map(FrameworkError::describe).toList());
    List<ExampleResult> played = examples.examples().run(framework, BankHolidays.of(region));
    assertTrue(played.size() > 3);
    assertEquals(
        List.of(),
        played.stream()
            .filter(r -> !r.differences().isEmpty())
            .map(ExampleResult::summary)
            .toList());
  }

  /**
   * A rule that interprets its source must not refuse anything; the partnership is asked to confirm
   * it.
   */
  @ParameterizedTest
  @MethodSource("templates")
  void never_refuses_by_a_rule_that_is_an_interpretation(PolicyTemplate template) {
    assertEquals(
        List.of(),
        template.framework().rules().values().stream()
            .filter(rule -> rule.assumed().isPresent())
            .filter(rule -> rule.level() == Enforcement.REFUSE)
            .map(rule -> rule.id().value())
            .toList());
  }

  @ParameterizedTest
  @MethodSource("templates")
  void leaves_to_the_partnership_what_the_law_leaves_to_it(PolicyTemplate template) {
    List<String> silent =
        PlainPolicy.of(template.framework())
            .clauses()
            .flatMap(clause -> clause.statements().stream())
            .filter(statement -> statement.silent())
            .map(statement -> statement.topic())
            .toList();
    assertTrue(silent.size() >= 4, silent::toString);
  }

  @Test
  void exists_for_each_combination_of_parts_and_keeps_the_released_ids() {
    Map<Set<String>, String> ids =
        TemplateCatalogue.all().stream()
            .collect(Collectors.toMap(TemplateCatalogueTest::covers, PolicyTemplate::id));
    assertThat(ids)
        .hasSize(7)
        .containsEntry(Set.of("children"), "children")
        .containsEntry(Set.of("children", "adults", "domestic-abuse"), "children-and-adults");
  }

  private static Set<String> covers(PolicyTemplate template) {
    return template.parts().stream().map(PolicyTemplate.Part::id).collect(Collectors.toSet());
  }

  @ParameterizedTest
  @MethodSource("templates")
  void has_nothing_of_the_parts_left_out(PolicyTemplate template) {
    PolicyText policy = TemplateCatalogue.current(template.id());
    Map.of(
            "children",
                "child|NA-C-|national.panel|safeguarding.partners?\\b|ofsted|rapid|care.leaver",
            "adults", "NA-A-|care act|adults-board|adults?.review|care and support",
            "domestic-abuse", "NA-D-|domestic|home.office|community.safety|probation")
        .forEach(
            (part, words) -> {
              List<String> lines =
                  (policy.text() + policy.examples())
                      .lines()
                      .filter(Pattern.compile(words, Pattern.CASE_INSENSITIVE).asPredicate())
                      .toList();
              assertThat(lines.isEmpty())
                  .as("%s: %s", part, lines)
                  .isNotEqualTo(covers(template).contains(part));
            });
    PolicyNode root = YamlLayout.rootOf(policy.text());
    for (String section : List.of("documents", "outside", "facts", "bodies")) {
      String rest = root.copy().remove(section, "national documents").toString();
      assertThat(root.get(section).keys()).as("used " + section).allMatch(rest::contains);
    }
  }

  @Test
  void is_varied_only_at_paths_that_it_has() throws IOException {
    YamlLayout whole =
        YamlLayout.of(TemplateCatalogue.current("children-and-adults").text()).orElseThrow();
    YamlLayout examples =
        YamlLayout.of(TemplateCatalogue.current("children-and-adults").examples()).orElseThrow();
    PolicyNode declared =
        YamlLayout.rootOf(
            Files.readString(
                Path.of("src/main/resources/templates/children-and-adults/parts.yaml")));
    assertThat(declared.items("variations"))
        .flatMap(variation -> variation.get("set").keysWith(variation.get("remove")))
        .isNotEmpty()
        .allMatch(path -> whole.has(path) || examples.has(path));
  }

  @ParameterizedTest
  @MethodSource("templates")
  void has_optional_referral_questions_for_the_front_sheet_of_a_pack(PolicyTemplate template) {
    Framework framework = template.framework();

    assertThat(framework.caseTypes().get(0).referral().questions())
        .filteredOn(question -> question.rule().isEmpty())
        .extracting(question -> question.field().id())
        .contains("present-safety", "parallel-proceedings");
  }
}
