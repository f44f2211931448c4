package org.candour.config.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditTarget.EditorKind;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditTargetTest {
  private static final String RAPID = "reviews.child-rapid-review";
  private static final String STEP = RAPID + ".steps.agency-information";
  private static final EditablePolicy MK = EditablePolicyFixtures.of("mk-together");

  /**
   * Follows a row by its name, as a manager does, and saves one form.
   *
   * @param item what she selects in the list that the row opens: a key, an index or "add"
   */
  @ParameterizedTest(name = "{1} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                 | Retention               | .meetings       | kept-for=7 years
          ''                                 | Reminders               | .rungs+         | which-working-days-after=working days before; else.working-days-before=3
          ''                                 | Who can see a paper     | .child-chronology.seen by+ | who=lsp
          ''                                 | Learning and surveys    | .themes+        | name=Hoarding; priority=yes
          ''                                 | Approvers               | ''              | changes-approved-by=safeguarding-scrutineer
          ''                                 | Name of the partnership | ''              | name=Milton Keynes Together
          ''                                 | Local terms             | +               | key=case; word=Referral file
          bodies.mktsp                       | Agenda                  | +               | name=Budget
          bodies.mktsp                       | Recurring tasks         | +               | duty=Review the budget; who=safeguarding-scrutineer; which-within=every; every.every=year
          bodies.review-group                | Detailed quorum         | ''              | online=does not count
          bodies.review-group                | Rotating or conditional chair | ''        | which-post=post; post.post=safeguarding-scrutineer
          reviews.child-rapid-review         | Name                    | ''              | name=Swift review
          reviews.child-rapid-review         | Who can refer           | ''              | by=safeguarding-scrutineer
          reviews.child-rapid-review         | Cases accepted          | ''              | line-0=died=yes
          reviews.annual-safeguarding-report | Report sections         | +               | name=Our finances
          reviews.multi-agency-audit         | Audit questions         | +               | name=Was the family asked?; rule-says=Every audit asks this.
          """)
  @Tag("long")
  void a_likely_change_is_reached_by_name_and_needs_no_text(
      String page, String row, String item, String typed) {
    String at =
        PolicySetting.in(MK, PolicyPath.of(page)).stream()
                .filter(setting -> setting.name().equals(row))
                .findFirst()
                .orElseThrow()
                .path()
            + item;

    assertThat(saved(at, typed).yaml()).isNotEqualTo(MK.yaml());
  }

  /** Saves a form, which adds to its list if the path ends in "+", and checks the result. */
  private static EditablePolicy saved(String at, String typed) {
    boolean adding = at.endsWith("+");
    EditTarget target =
        adding ? EditTarget.section(PolicyPath.of(at.replace("+", ""))) : EditTarget.of(MK, at, "");
    assertThat(target.editor()).isNotIn(EditorKind.ELSEWHERE, EditorKind.LIST);
    PolicyEditForm form = PolicyEditForm.of(MK, target, adding);
    Map<String, List<String>> values = new HashMap<>(form.currentValues());
    for (String field : typed.split("; ", -1)) {
      values.put(field.split("=", 2)[0], List.of(field.split("=", 2)[1]));
    }
    PolicyFormSubmission sent = form.normalise(name -> values.getOrDefault(name, List.of()));
    assertThat(form.validate(sent)).as("%s", form.controls()).isEmpty();
    String text = YamlEdits.apply(MK.yaml(), form.edits(sent));
    assertThat(ParsedDraft.of(text, UploadContext.unknown()).frameworkErrors()).isEmpty();
    return EditablePolicy.of(text).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {STEP, RAPID + ".tests.serious-incident"})
  void rewording_a_rule_keeps_every_other_key(String at) {
    EditablePolicy after = saved(at + ".says", "rule-says=New wording.");

    assertThat(RuleForm.of(after, PolicyPath.of(at), true).message()).isEqualTo("New wording.");
    assertThat(after.at(at).remove("says")).isEqualTo(MK.at(at).remove("says"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        STEP + ".limits+ | which-set-by-case=by; by.by=day 8; by.of=referral",
        STEP + ".when | line-0=died=yes",
        "posts.safeguarding-scrutineer | agency=mkcc"
      })
  void a_setting_behind_a_row_of_a_builder_needs_no_text(String at, String typed) {
    assertThat(saved(at, typed).yaml()).isNotEqualTo(MK.yaml());
  }

  @Test
  void steps_outcomes_and_unlisted_keys_have_no_generated_form() {
    List<String> paths =
        MK.layout().paths().stream()
            .filter(
                at ->
                    at.matches(
                        ".*\\.steps(\\.[^.]+(\\.(who|within|options(\\.[^.]+)?))?)?|ladders\\.[^.]+|national rules"))
            .toList();

    assertThat(paths)
        .hasSizeGreaterThan(100)
        .allMatch(at -> EditTarget.of(MK, at, "").editor() == EditorKind.ELSEWHERE);
    assertThat(FormFieldFactory.keys(FormFieldFactory.of("question").all()))
        .contains("hint")
        .doesNotContain("signs off");
  }

  @Test
  void a_rule_leads_to_the_one_part_that_carries_it() {
    EditablePolicy policy = EditablePolicyFixtures.of("fenmoor");
    String steps = "reviews.joint-review.steps.";

    assertThat(EditTarget.of(policy, steps + "published.limits", "FM-H-06"))
        .isEqualTo(new EditTarget(EditorKind.FORM, steps + "published.limits[1]", "limit", ""));
    assertThat(EditTarget.of(policy, steps + "acknowledged.limits", "FM-F-02").editor())
        .isEqualTo(EditorKind.ELSEWHERE);
  }
}
