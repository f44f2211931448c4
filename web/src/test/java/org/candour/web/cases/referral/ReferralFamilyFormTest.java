package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;

import java.time.LocalDate;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.common.form.FieldError;
import org.junit.jupiter.api.Test;

class ReferralFamilyFormTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 2);

  private static ReferralFamilyForm form(String... namesAndValues) {

    Framework framework = new PathwayCaseFixture().caller("manager").framework();
    return new ReferralFamilyForm(
        framework, framework.caseTypes().get(0), formData(namesAndValues));
  }

  @Test
  void ignores_blank_sections_and_keeps_the_order() {
    ReferralFamilyForm form =
        form(
            "relative-1-household",
            "not-known",
            "relative-2-relationship",
            "father",
            "relative-25-name",
            "Sam Reed");

    assertThat(form.errors(TODAY)).isEmpty();
    assertThat(form.relatives())
        .containsExactly(
            Map.of("relationship", new Value.Choice("father")),
            Map.of("name", new Value.Text("Sam Reed")));
    assertThat(form().family()).isEmpty();
  }

  @Test
  void puts_each_error_on_the_person_concerned() {
    ReferralFamilyForm form =
        form(
            "relative-1-address",
            "1 High Street",
            "relative-2-name",
            "Sam",
            "relative-2-born-year",
            "2030",
            "relative-3-name",
            "Baby",
            "relative-3-born-year",
            "2027",
            "relative-3-status",
            "unborn");

    assertThat(form.errors(TODAY))
        .extracting(FieldError::control)
        .containsExactly("relative-1-name", "relative-2-born");
  }

  @Test
  void asks_whose_relative_a_person_is_once_there_are_several_subjects() {
    ReferralFamilyForm form =
        form(
            "relative-1-relationship",
            "son",
            "relative-1-related-to",
            "5",
            "relative-2-relationship",
            "daughter",
            "relative-5-name",
            "Walter Finch",
            "relative-5-subject",
            "yes");

    assertThat(form.errors(TODAY))
        .extracting(FieldError::control)
        .containsExactly("relative-2-related-to");
    assertThat(form.relatives().get(0)).containsEntry("related-to", new Value.Choice("relative-3"));
  }

  @Test
  void gives_every_subject_the_same_mother() {
    ReferralFamilyForm form =
        form(
            "relative-1-relationship",
            "mother",
            "relative-1-related-to",
            "all",
            "relative-2-name",
            "Mercy",
            "relative-2-subject",
            "yes",
            "relative-3-name",
            "Joy",
            "relative-3-subject",
            "yes");

    assertThat(form.errors(TODAY)).isEmpty();
    assertThat(form.relatives().get(0))
        .containsEntry("related-to", new Value.Choice("subject"))
        .containsEntry("second-relationship", new Value.Choice("mother"))
        .containsEntry("second-related-to", new Value.Choice("relative-2"));
    assertThat(form.relatives().get(1)).containsOnlyKeys("name");
    assertThat(form.relatives().get(2))
        .containsEntry("relationship", new Value.Choice("child"))
        .containsEntry("related-to", new Value.Choice("relative-1"));
  }
}
