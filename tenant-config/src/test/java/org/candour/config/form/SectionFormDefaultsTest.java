package org.candour.config.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.config.UploadContext;
import org.candour.config.builder.Author;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicySearch;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Test;

class SectionFormDefaultsTest {
  private static final String STEP = "reviews.rapid-review.steps.agency-facts";

  private final EditablePolicy template = Author.ofTemplate().policy();

  private static PolicyFormSubmission filled(PolicySectionForm form, Map<String, String> typed) {
    Map<String, List<String>> initial = form.currentValues();
    return form.normalise(
        name ->
            typed.containsKey(name)
                ? List.of(typed.get(name))
                : initial.getOrDefault(name, List.of()));
  }

  private static EditablePolicy saved(PolicySectionForm form, Map<String, String> typed) {
    PolicyFormSubmission submission = filled(form, typed);
    assertThat(form.validate(submission)).isEmpty();
    String text = YamlEdits.apply(form.policy().yaml(), form.edits(submission));
    assertThat(ParsedDraft.of(text, UploadContext.unknown()).frameworkErrors()).isEmpty();
    return EditablePolicy.of(text).orElseThrow();
  }

  @Test
  void the_sentence_is_proposed_from_the_setting() {
    PolicySectionForm quorum =
        PolicySectionForm.of(template, "bodies.safeguarding-partners.quorum", "quorum");

    assertThat(saved(quorum, Map.of("at-least", "2")).at(quorum.at()).asMap().get("says"))
        .asString()
        .contains("Safeguarding partners", "2 members");
  }

  @Test
  void a_missing_setting_can_be_marked_as_not_set_and_its_error_opens_its_own_form() {
    String at = "bodies.safeguarding-partners.decides by";
    EditablePolicy without =
        EditablePolicy.of(new YamlEdit.Remove(at).applyTo(template.yaml())).orElseThrow();

    assertThat(ParsedDraft.of(without.yaml(), UploadContext.unknown()).frameworkErrors())
        .extracting(EditTarget::pathToFix)
        .containsExactly(at);
    assertThat(PolicySectionForm.unset(without, at).orElseThrow().applyTo(without.yaml()))
        .contains("decides by: not set");
  }

  @Test
  void a_question_is_required_by_saying_so() {
    String at = "reviews.rapid-review.referral.asks.what-happened";
    EditablePolicy required =
        saved(PolicySectionForm.of(template, at, "question"), Map.of("required", "yes"));
    assertThat(required.at(at).asMap())
        .containsEntry("level", "refuse")
        .containsEntry("says", "“What happened?” must be answered.");

    assertThat(
            saved(PolicySectionForm.of(required, at, "question"), Map.of("required", "no"))
                .at(at)
                .asMap())
        .doesNotContainKey("rule");
  }

  @Test
  void duplicate_and_very_long_names_are_refused() {
    PolicySectionForm form = PolicySectionForm.adding(template, "agencies", "agency");

    assertThat(form.validate(filled(form, Map.of("name", "hospitals"))))
        .singleElement()
        .asString()
        .contains("already in use");
    assertThat(form.validate(filled(form, Map.of("name", "a".repeat(3000)))))
        .singleElement()
        .asString()
        .contains("200 characters");
  }

  @Test
  void no_list_offers_the_same_label_twice() {
    assertThat(
            template
                .lexicon()
                .options(
                    List.of("agencies", "tags", "steps", "planned"),
                    PolicyPath.of(STEP),
                    PolicyNode.MISSING))
        .extracting(option -> option.label().toLowerCase(Locale.UK))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(FormFieldFactory.of("agenda item").all())
        .isNotEmpty()
        .allSatisfy(field -> assertThat(field.options()).doesNotHaveDuplicates());
  }

  @Test
  void search_understands_synonyms() {
    PlainPolicy policy = PlainPolicy.of(Author.ofTemplate().framework());

    assertThat(new PolicySearch(policy, "quoracy").results())
        .extracting(PolicySearch.Result::title)
        .contains("Safeguarding partners");
    assertThat(new PolicySearch(policy, "timescales decision").results()).isNotEmpty();
  }

  @Test
  void a_new_rule_cites_a_dated_decision_unless_this_draft_has_cited_a_document() {
    LocalDate today = LocalDate.of(2026, 6, 1);
    Author author = Author.ofTemplate();
    author.save("bodies.safeguarding-partners", "quorum: partners", "rule-own-name: Handbook");
    EditablePolicy draft = author.policy();

    assertThat(DefaultSource.in(draft, template.rules(), today))
        .containsEntry(RuleForm.DOCUMENT, List.of("Handbook"));
    assertThat(DefaultSource.in(draft, draft.rules(), today))
        .containsEntry(RuleForm.DOCUMENT, List.of(NewSourceDocument.OWN))
        .containsEntry(NewSourceDocument.NAME, List.of("Local decision of 1 June 2026"));
    assertThat(ReviewCopy.blank(draft, "Near miss", "learning review", today).text())
        .contains("cites: Local decision of 1 June 2026");
  }

  @Test
  void a_list_words_each_setting_as_its_form_does() {
    assertThat(PolicySectionList.of(template, "duties").lines())
        .extracting(PolicySectionList.Line::sub)
        .anyMatch(summary -> summary.contains("How often? 12 months"))
        .noneMatch(summary -> summary.contains("from the last time yes"));
  }

  @Test
  void a_report_section_is_offered_only_the_questions_that_it_can_count() {
    PolicyPath section =
        PolicyPath.of("reviews.child-death-annual-report.period report.sections.themes");

    assertThat(
            new Author("frameworks/mk-together")
                .policy()
                .lexicon()
                .options(List.of("coded questions"), section, PolicyNode.MISSING))
        .extracting(PolicyFormOption::value)
        .contains("death-category")
        .doesNotContain("died", "abuse");
    assertThat(FrameworkSchema.at(section.child("counts answers to")).texts("x-names"))
        .containsExactly("coded questions");
  }
}
