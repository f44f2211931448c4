package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.family.FamilyFields;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;

/** Types a referral into a policy's own form, which decides where each answer is stored. */
public final class FilledReferralForm {
  private FormData data = FormData.empty();

  private FilledReferralForm() {}

  /** Returns the command that the form makes of these answers. */
  public static ReferralCommand.Refer submit(
      Framework framework, ReferralCommand.Refer referral, Instant now) {
    ReviewType type = framework.pathway(referral.type()).orElseThrow();
    ReferralForm blank = ReferralForm.forPublic(type, framework, FormData.empty());
    var typed = new FilledReferralForm();
    typed.enter("", Referrer.FIELDS, referral.answers());
    typed.enter(FormAnswers.FACT, blank.fields(), referral.facts());
    typed.enter(
        FormAnswers.ANSWER,
        blank.ownQuestions().stream().map(question -> question.field()).toList(),
        referral.answers());
    ReferralCommand.ReferredFamily family = referral.family().orElseThrow();
    for (int index = 0; index < family.relatives().size(); index++) {
      int slot = index + 1;
      typed.enter(
          ReferralFamilyForm.prefix(slot),
          FamilyFields.ofRelative(List.of()),
          family.relatives().get(index));
      if (family.subjects().containsKey(index)) {
        typed.data = typed.data.with(ReferralSubjectsForm.checkbox(slot), "yes");
        typed.enter(
            ReferralSubjectsForm.prefix(slot),
            blank.subjects().orElseThrow().fields(),
            family.subjects().get(index));
      } else {
        typed.data = typed.data.with(ReferralLinks.control(slot), "0");
      }
    }
    ReferralForm form = blank.with(typed.data.with("agency", referral.agency()));
    assertThat(form.allErrors(now)).isEmpty();
    return form.command();
  }

  private void enter(String prefix, List<Field> fields, Map<String, Value> values) {
    FormPrefill.with(prefix, fields, values)
        .fields()
        .forEach((name, typed) -> data = data.with(name, typed));
  }
}
