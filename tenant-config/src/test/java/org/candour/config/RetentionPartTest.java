package org.candour.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.Edits;
import org.candour.config.form.Manuscript;
import org.candour.config.form.PartForm;
import org.candour.config.form.RuleForm;
import org.candour.config.form.Sent;
import org.candour.config.plain.Markdown;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.PolicyChanges;
import org.candour.pathway.Retention;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("How long records are kept")
class RetentionPartTest {
  private static final String TEXT = new String(Catalogue.text(Catalogue.example()), UTF_8);
  private static final String SILENT = TEXT.replaceFirst("(?s)\nretention:.*?\n\n", "\n");

  private static ReadFramework read(String text) {
    return new FrameworkReader().read(text.getBytes(UTF_8));
  }

  private static PlainPolicy plain(String text) {
    return PlainPolicy.of(read(text).framework().orElseThrow());
  }

  private static String months(Retention its, String... types) {
    return its.ofCase(List.of(types)).map(Retention.KeptFor::words).orElse("not set");
  }

  @Test
  void goes_by_the_longest_time_of_the_reviews_of_a_case() {
    Retention its = read(TEXT).framework().orElseThrow().retention();
    assertEquals("10 years", months(its, "quick-look"));
    assertEquals("25 years", months(its, "quick-look", "joint-review"));
    assertEquals("not set", months(its));
    Retention some =
        new Retention(
            its.cases().subList(0, 1), Optional.empty(), Optional.empty(), Optional.empty());
    assertEquals("not set", months(some, "quick-look", "joint-review"));
  }

  @Test
  void is_said_in_plain_words_with_what_is_not_set() {
    String words = Markdown.of(plain(TEXT));
    assertTrue(words.contains("A case with “Joint Review” is kept for 25 years after it ended."));
    assertTrue(words.contains("Not set by this framework for cases without a review and people"));
    String silent = Markdown.of(plain(SILENT));
    assertTrue(silent.matches("(?s).*How long records are kept\\W+Not set by this framework.*"));
  }

  @Test
  void is_one_changed_sentence_between_two_versions() {
    PlainPolicy longer = plain(TEXT.replace("kept for: 6 years", "kept for: 90 months"));
    List<PolicyChanges.Changed> all = PolicyChanges.between(plain(TEXT), longer).all();
    assertEquals(1, all.size());
    assertTrue(all.get(0).is().get(0).contains("kept for 90 months after its day"));
  }

  @Test
  void is_said_by_a_form_where_the_policy_was_silent() {
    Manuscript text = Manuscript.of(SILENT).orElseThrow();
    Map<String, List<String>> said =
        Map.of(
            "kept-for",
            List.of("7 years"),
            RuleForm.SAYS,
            List.of("Seven years."),
            RuleForm.DOCUMENT,
            List.of("Compact"),
            RuleForm.LEVEL,
            List.of("refuse"));
    Sent sent = name -> said.getOrDefault(name, List.of());
    for (PartForm form :
        List.of(
            PartForm.adding(text, "retention.cases", "cases kept"),
            PartForm.of(text, "retention.meetings", "record kept"),
            PartForm.of(text, "retention.people", "record kept"))) {
      assertEquals(List.of(), form.wrong(sent));
      String words = Markdown.of(plain(Edits.on(SILENT, form.edits(sent))));
      assertTrue(words.contains("is kept for 7 years"), form.at());
    }
    PartForm untouched = PartForm.of(text, "retention", "retention");
    assertEquals(List.of(), read(Edits.on(SILENT, untouched.edits(name -> List.of()))).defects());
  }

  @Test
  void takes_years_or_months_and_reviews_that_there_are() {
    String wrong =
        TEXT.replace("kept for: 6 years", "kept for: 0 years")
            .replace("- reviews: [joint-review]\n      kept", "- reviews: [joint]\n      kept");
    assertEquals(
        List.of("retention.cases[0].reviews[0]", "retention.meetings.kept for"),
        read(wrong).defects().stream().map(its -> its.place().path()).sorted().toList());
  }
}
