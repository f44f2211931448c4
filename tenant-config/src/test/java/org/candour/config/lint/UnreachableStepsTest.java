package org.candour.config.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.PolicyFixtures;
import org.candour.config.TemplateCatalogue;
import org.candour.config.edit.YamlEdit;
import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UnreachableStepsTest {
  private static final String PATH = "reviews.rapid-review.steps";

  /** Adds a closing decision and the given steps to a template's simplest review type. */
  private static FrameworkReadResult read(Map<String, Map<String, Object>> steps) {
    String text = PolicyFixtures.template("children").text();
    Map<String, Object> options =
        Map.of(
            "go",
            Map.of("name", "Review", "counts as", "learning-review"),
            "stop",
            Map.of("name", "No further action", "closes", "yes"));
    text =
        new YamlEdit.Add(
                PATH,
                Optional.of("triage"),
                Map.of(
                    "decision",
                    "Triage",
                    "who",
                    "business-manager",
                    "rule",
                    "NA-C-05",
                    "if they disagree",
                    "not set",
                    "options",
                    options))
            .applyTo(text);
    for (Map.Entry<String, Map<String, Object>> step : steps.entrySet()) {
      Map<String, Object> keys = new HashMap<>(step.getValue());
      keys.putAll(
          Map.of("duty", "Task " + step.getKey(), "who", "business-manager", "rule", "NA-C-05"));
      text = new YamlEdit.Add(PATH, Optional.of(step.getKey()), keys).applyTo(text);
    }
    return PolicyFixtures.read(text);
  }

  private static Map<String, UnreachableSteps.Finding> findings(FrameworkReadResult read) {
    assertThat(read.frameworkErrors()).isEmpty();
    return UnreachableSteps.in(
        read.framework().orElseThrow().pathway("rapid-review").orElseThrow());
  }

  @Test
  void aStepAfterAnyOutcomeOfAClosingDecisionIsAWarning() {
    FrameworkReadResult read =
        read(Map.of("told", Map.of("after", "triage"), "filed", Map.of("after", "told")));

    assertThat(findings(read).values())
        .containsExactly(
            new UnreachableSteps.Finding(
                "told",
                false,
                "the review ends first when “Triage” is “No further action”",
                Optional.of("triage")));
    assertThat(read.warnings())
        .extracting(FrameworkError::kind)
        .contains(FrameworkError.Kind.DROPPED_WHEN_CLOSED);
  }

  @Test
  void aStepThatOnlyFollowsTheEndOfTheReviewIsNeverReached() {
    FrameworkReadResult read =
        read(
            Map.of(
                "told",
                    Map.of("after", List.of(Map.of("triage", "stop")), "even when closed", "yes"),
                "filed", Map.of("after", "told"),
                "planned", Map.of("after", List.of(Map.of("triage", "go")))));

    assertThat(findings(read).values())
        .singleElement()
        .matches(finding -> finding.never() && finding.step().equals("filed"));
  }

  @Test
  @Tag("long")
  void noBundledPolicyOrTemplateDropsAStep() {
    Stream<byte[]> texts =
        Stream.concat(
            BundledFrameworks.partnerships().stream().map(BundledFrameworks::text),
            TemplateCatalogue.all().stream()
                .map(
                    template ->
                        PolicyFixtures.template(template.id())
                            .text()
                            .getBytes(StandardCharsets.UTF_8)));

    assertThat(
            texts
                .flatMap(
                    text ->
                        new FrameworkReader()
                            .read(text).framework().orElseThrow().pathways().stream())
                .flatMap(review -> UnreachableSteps.in(review).values().stream()))
        .isEmpty();
  }
}
