package org.candour.config.published;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.policytext.PolicyOrigin;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.TemplateCatalogue;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.repair.DraftExampleRunner;
import org.candour.config.review.DraftComparison;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An update of a policy that began from a template")
class TemplateUpdateTest {
  private static final PartnershipId ID = new PartnershipId("ashmere");
  private static final TemplateParameters ASHMERE =
      new TemplateParameters(ID, "Ashmere", "scotland", LocalDate.of(2026, 4, 1));
  private static final String WHOLE = "children-and-adults";
  private static final String ASKS = "reviews.adult-review.steps.decision.asks";

  private static PolicyOrigin.TemplateCopy opened(String template, String release)
      throws IOException {
    PolicyText text = TemplateCatalogue.edition(template, 1).orElseThrow();
    if (!release.equals("1.0.0")) {
      try (FileSystem zip =
          FileSystems.newFileSystem(
              Path.of("src/test/resources/released-templates", release + ".zip"))) {
        text =
            new PolicyText(
                Files.readString(zip.getPath(template, "framework.yaml")),
                Files.readString(zip.getPath(template, "examples.yaml")));
      }
    }
    return new PolicyOrigin.TemplateCopy(
        template,
        new PolicyText(
            TemplateCatalogue.filled(text.text(), ASHMERE),
            TemplateCatalogue.filled(text.examples(), ASHMERE)));
  }

  /** Takes the update, which must load and end the offer. */
  private static BundledUpdate update(PolicyOrigin.TemplateCopy first, PolicyText own) {
    assertThat(new YamlPolicyTexts().errors(ID, own.text())).as("before").isEmpty();
    PolicyOrigin origin =
        PolicyOrigins.outdated(ID, List.of(own.text()), () -> Optional.of(first)).orElseThrow();
    BundledUpdate update = BundledUpdates.apply(ID, origin, own);
    assertThat(new YamlPolicyTexts().errors(ID, update.merged().text())).isEmpty();
    assertThat(
            PolicyOrigins.outdated(
                ID, List.of(update.merged().text(), own.text()), () -> Optional.of(first)))
        .isEmpty();
    return update;
  }

  @Test
  @Tag("long")
  void asks_for_a_reason_if_the_draft_also_removes_a_national_rule_that_the_template_never_had() {
    PolicyText edition = TemplateCatalogue.edition("children", 4).orElseThrow();
    String steps = "reviews.rapid-review.steps";
    Map<String, String> step =
        Map.of("duty", "School told", "who", "business-manager", "rule", "NA-C-22");
    PolicyText own =
        edited(
            new PolicyText(TemplateCatalogue.filled(edition.text(), ASHMERE), ""),
            new YamlEdit.Add(steps, Optional.of("school-told"), step));
    PolicyOrigin origin =
        PolicyOrigins.outdated(ID, List.of(own.text()), Optional::empty).orElseThrow();
    String updated = BundledUpdates.apply(ID, origin, own).merged().text();
    String without = new YamlEdit.Remove(steps + ".school-told").applyTo(updated);

    assertThat(DraftComparison.of(own.text(), updated).orElseThrow().departures()).isEmpty();
    assertThat(DraftComparison.of(own.text(), without).orElseThrow().departures())
        .extracting(departure -> departure.at())
        .containsExactly(steps + ".school-told");
  }

  @Test
  @Tag("long")
  void asks_for_no_reason() {
    PolicyText edition = TemplateCatalogue.edition("children", 2).orElseThrow();
    PolicyText own = new PolicyText(TemplateCatalogue.filled(edition.text(), ASHMERE), "");
    PolicyOrigin origin =
        PolicyOrigins.outdated(ID, List.of(own.text()), Optional::empty).orElseThrow();
    String updated = BundledUpdates.apply(ID, origin, own).merged().text();

    assertThat(DraftComparison.of(own.text(), updated).orElseThrow().departures()).isEmpty();

    String weaker = updated.replace("level: remind", "level: inform");
    assertThat(DraftComparison.of(own.text(), weaker).orElseThrow().departures())
        .extracting(departure -> departure.rule())
        .contains("NA-C-30")
        .doesNotContain("NA-C-32");
  }

  private static PolicyText edited(PolicyText policy, YamlEdit... edits) {
    return new PolicyText(YamlEdits.apply(policy.text(), List.of(edits)), policy.examples());
  }

  private static PolicyNode at(BundledUpdate update, String path) {
    return YamlLayout.of(update.merged().text()).orElseThrow().node(path);
  }

  private static void assertExamplesPass(PolicyText policy) {
    Framework framework = new YamlPolicyTexts().framework(ByteString.utf8(policy.text()));
    DraftExampleRunner runner =
        DraftExampleRunner.of(
            DraftExampleRunner.backdated(framework, ASHMERE.from()), policy.examples());
    assertThat(runner.frameworkErrors()).isEmpty();
    assertThat(runner.failing()).extracting(ExampleResult::summary).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-26", "2026-12-29", "1.0.0"})
  @Tag("long")
  void adds_every_correction_to_its_own_changes(String release) throws IOException {
    for (String template : List.of("children", WHOLE)) {
      PolicyOrigin.TemplateCopy first = opened(template, release);
      YamlEdit rename = new YamlEdit.Put("agencies.council.name", "Ashmere Council");
      YamlEdit rule =
          new YamlEdit.Add(
              "rules",
              Optional.empty(),
              Map.of("rule", "L-01", "says", "Ours.", "cites", "Panel", "level", "inform"));

      BundledUpdate update = update(first, edited(first.text(), rename, rule));

      PolicyNode expected =
          YamlLayout.rootOf(
              YamlEdits.apply(
                  TemplateCatalogue.firstVersionText(template, ASHMERE), List.of(rename, rule)));
      assertThat(update.conflicts()).isEmpty();
      assertThat(at(update, "rules").items()).hasSameElementsAs(expected.items("rules"));
      assertThat(YamlEdits.between(expected.remove("rules"), at(update, "").remove("rules")))
          .isEmpty();
      assertExamplesPass(update.merged());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-26", "2026-12-29", "1.0.0"})
  @Tag("long")
  void brings_back_no_part_that_was_removed(String release) throws IOException {
    PolicyOrigin.TemplateCopy first = opened(WHOLE, release);
    Set<String> reviews =
        new TreeSet<>(
            List.of(
                "rapid-review",
                "death-notice",
                "partners-yearly-report",
                "section-11-audit",
                "domestic-abuse-review"));
    String text = first.text().text();
    for (String path :
        Stream.concat(
                reviews.stream().map("reviews."::concat),
                Stream.of("bodies.safeguarding-partners", "bodies.community-safety"))
            .toList()) {
      EditablePolicy policy = EditablePolicy.of(text).orElseThrow();
      text = policy.layout().has(path) ? PolicySectionRemoval.of(policy, path).text() : text;
    }

    BundledUpdate update =
        update(
            first,
            new PolicyText(
                text.replace("safeguarding-partners", "adults-board"),
                ExampleRemoval.withoutReviews(first.text().examples(), reviews)));

    assertThat(at(update, "reviews").keys())
        .contains("multi-agency-audit")
        .doesNotContainAnyElementsOf(reviews);
    assertThat(at(update, "bodies").keys()).containsExactly("adults-board");
    assertThat(at(update, ASKS).keys()).startsWith("care-needs");
    assertExamplesPass(update.merged());
  }

  @Test
  void keeps_and_reports_its_own_value_where_both_changed_it() throws IOException {
    PolicyOrigin.TemplateCopy first = opened(WHOLE, "1.0.0");

    BundledUpdate update =
        update(
            first,
            edited(
                first.text(),
                new YamlEdit.Add(ASKS, Optional.of("care-needs"), Map.of("rule", "NA-A-03"))));

    assertThat(at(update, ASKS + ".care-needs.rule").text()).isEqualTo("NA-A-03");
    assertThat(at(update, ASKS).keys()).contains("working-together");
    assertThat(update.conflicts())
        .extracting(PolicyTextService.MergeConflict::path)
        .containsExactly(ASKS + ".care-needs");
  }

  @Test
  void leaves_out_and_reports_a_correction_that_needs_something_it_no_longer_has()
      throws IOException {
    PolicyOrigin.TemplateCopy first = opened(WHOLE, "1.0.0");

    BundledUpdate update =
        update(
            first,
            new PolicyText(
                first.text().text().replace("care-needs", "support"), first.text().examples()));

    assertThat(at(update, ASKS).keys()).contains("working-together").doesNotContain("care-needs");
    // The rename and the NHS number both change the referral's list of facts.
    assertThat(update.conflicts())
        .extracting(PolicyTextService.MergeConflict::path)
        .containsExactly("reviews.adult-review.referral.facts", ASKS + ".care-needs");
  }

  @Test
  @Tag("long")
  void follows_the_template_from_which_it_started_again() throws IOException {
    BundledUpdate update = update(opened("children", "1.0.0"), opened(WHOLE, "1.0.0").text());

    assertThat(at(update, ASKS).keys()).contains("care-needs");
  }
}
