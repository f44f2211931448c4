package org.candour.web.policy.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.FormValues;
import org.candour.config.form.EditablePolicy;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.tenancy.PartnershipId;

/** Test fixture: the children's template after a step has been added through its form. */
public final class TemplateDraft {
  private TemplateDraft() {}

  public static EditablePolicy withStep(Map<String, String> typed) {
    TemplateParameters north =
        new TemplateParameters(
            new PartnershipId("north"), "North", "england-and-wales", LocalDate.of(2026, 1, 1));
    EditablePolicy template =
        EditablePolicy.of(new YamlPolicyTexts().begun("children", north).utf8()).orElseThrow();
    BuilderForm form = BuilderForm.at(template, "reviews.rapid-review.steps").orElseThrow();
    FormValues initial = form.values();
    BuilderForm.Result result =
        form.submit(name -> typed.containsKey(name) ? List.of(typed.get(name)) : initial.all(name));
    assertThat(result.errors()).isEmpty();
    return EditablePolicy.of(result.text()).orElseThrow();
  }
}
