package org.candour.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.config.PolicyFixtures.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.form.RuleForm;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyMarkdownRenderer;
import org.candour.domain.pathway.RetentionRules;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("How long records are kept")
class RetentionParserTest {
  private static final String TEXT =
      new String(BundledFrameworks.text(BundledFrameworks.example()), UTF_8);
  private static final String SILENT = TEXT.replaceFirst("(?s)\nretention:.*?\n\n", "\n");

  private static PlainPolicy plain(String text) {
    return PlainPolicy.of(read(text).framework().orElseThrow());
  }

  private static String months(RetentionRules retentionRules, String... types) {
    return retentionRules
        .ofCase(List.of(types))
        .map(RetentionRules.RetentionPeriod::displayText)
        .orElse("not set");
  }

  @Test
  void uses_the_longest_period_among_the_reviews_of_a_case() {
    RetentionRules retentionRules = read(TEXT).framework().orElseThrow().retention();
    assertEquals("10 years", months(retentionRules, "quick-look"));
    assertEquals("25 years", months(retentionRules, "quick-look", "joint-review"));
    assertEquals("not set", months(retentionRules));
    RetentionRules otherRetentionRules =
        new RetentionRules(
            retentionRules.cases().subList(0, 1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    assertEquals("not set", months(otherRetentionRules, "quick-look", "joint-review"));
  }

  @Test
  void is_described_in_plain_english_including_what_is_not_set() {
    String text = PolicyMarkdownRenderer.of(plain(TEXT));
    assertTrue(text.contains("A case with “Joint Review” is kept for 25 years after it ended."));
    assertTrue(text.contains("Not set in the policy for cases without a review and people"));
    String silent = PolicyMarkdownRenderer.of(plain(SILENT));
    assertTrue(silent.matches("(?s).*How long records are kept\\W+Not set in the policy.*"));
  }

  @Test
  void is_one_changed_sentence_between_two_versions() {
    PlainPolicy longer = plain(TEXT.replace("kept for: 6 years", "kept for: 90 months"));
    List<PolicyChanges.Changed> all = PolicyChanges.between(plain(TEXT), longer).all();
    assertEquals(1, all.size());
    assertTrue(all.get(0).is().get(0).contains("kept for 90 months after the meeting"));
  }

  @Test
  void can_be_added_by_a_form_where_the_policy_was_silent() {
    EditablePolicy policy = EditablePolicy.of(SILENT).orElseThrow();
    Map<String, List<String>> answers =
        Map.of(
            "kept-for",
            List.of("7 years"),
            RuleForm.SAYS,
            List.of("Seven years."),
            RuleForm.DOCUMENT,
            List.of("Compact"),
            RuleForm.LEVEL,
            List.of("refuse"));
    PolicyFormSubmission submission = name -> answers.getOrDefault(name, List.of());
    for (PolicySectionForm form :
        List.of(
            PolicySectionForm.adding(policy, "retention.cases", "cases kept"),
            PolicySectionForm.of(policy, "retention.meetings", "record kept"),
            PolicySectionForm.of(policy, "retention.people", "record kept"))) {
      assertEquals(List.of(), form.validate(submission));
      String text =
          PolicyMarkdownRenderer.of(plain(YamlEdits.apply(SILENT, form.edits(submission))));
      assertTrue(text.contains("is kept for 7 years"), form.at().text());
    }
    PolicySectionForm untouched = PolicySectionForm.of(policy, "retention", "retention");
    assertEquals(
        List.of(),
        read(YamlEdits.apply(SILENT, untouched.edits(name -> List.of()))).frameworkErrors());
  }

  @Test
  void accepts_only_years_or_months_and_existing_review_types() {
    String wrong =
        TEXT.replace("kept for: 6 years", "kept for: 0 years")
            .replace("- reviews: [joint-review]\n      kept", "- reviews: [joint]\n      kept");
    assertEquals(
        List.of("retention.cases[0].reviews[0]", "retention.meetings.kept for"),
        read(wrong).frameworkErrors().stream()
            .map(frameworkError -> frameworkError.location().path())
            .sorted()
            .toList());
  }
}
