package org.candour.config.published;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.PolicyFixtures;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.review.DraftQuestions;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A policy text is parsed once")
class ParseCountTest {
  private static final PartnershipId PARTNERSHIP = new PartnershipId("fenmoor");
  private static final LocalDate TODAY = LocalDate.of(2027, 2, 10);
  private static final UploadContext UPLOAD = UploadContext.to(PARTNERSHIP, TODAY);

  private final YamlPolicyTexts texts = new YamlPolicyTexts();
  private final String published = PolicyFixtures.bundled(PARTNERSHIP.value()).text();

  @Test
  void when_a_section_is_saved() {
    String draft = renameAgency(published, "First name");
    long before = BoundedYamlParser.parseCount();

    assertThat(renameAgency(draft, "Second name")).contains("Second name");

    assertThat(BoundedYamlParser.parseCount() - before).isEqualTo(1);
  }

  @Test
  void when_a_stored_framework_is_loaded_again() {
    assertThat(texts.framework(ByteString.utf8(published)))
        .isSameAs(new YamlPolicyTexts().framework(ByteString.utf8(published)));
  }

  @Test
  void but_is_checked_for_each_partnership_and_date() {
    String text = published + "to be reviewed by: " + TODAY + "\n";

    ParsedDraft foreign = ParsedDraft.of(text, UploadContext.to(new PartnershipId("kent"), TODAY));
    ParsedDraft late = ParsedDraft.of(text, UploadContext.on(TODAY.plusDays(1)));
    ParsedDraft current = ParsedDraft.of(text, UploadContext.on(TODAY));

    assertThat(foreign.framework()).isEmpty();
    assertThat(foreign.frameworkErrors())
        .extracting(FrameworkError::kind)
        .containsExactly(Kind.OTHER_PARTNERSHIP);
    assertThat(late.warnings())
        .extracting(FrameworkError::kind)
        .containsExactly(Kind.REVIEW_DAY_PASSED);
    assertThat(current.warnings()).isEmpty();
    assertThat(current.framework()).containsSame(late.framework().orElseThrow());
  }

  /** Makes the calls that the section page and the draft service make for one save. */
  private String renameAgency(String draft, String name) {
    EditablePolicy policy = ParsedDraft.of(draft, UPLOAD).text().orElseThrow();
    String at = "agencies." + policy.at("agencies").keys().iterator().next();
    PolicySectionForm form = PolicySectionForm.of(policy, at, "agency");
    Map<String, List<String>> values = new HashMap<>(form.currentValues());
    values.put("name", List.of(name));
    PolicyFormSubmission fields = form.normalise(field -> values.getOrDefault(field, List.of()));
    assertThat(form.validate(fields)).isEmpty();
    String edited = YamlEdits.apply(draft, form.edits(fields));
    assertThat(DraftQuestions.concernsRule(draft, edited)).isFalse();
    PolicyText renumbered =
        texts.renumber(draft, draft, new PolicyText(edited, ""), List.of(published));
    String saved = texts.merge(draft, draft, renumbered.text()).text();
    assertThat(texts.changed(draft, saved)).isNotEmpty();
    return saved;
  }
}
