package org.candour.web.policy.parts;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.policy.builder.TemplateDraft;
import org.junit.jupiter.api.Test;

class CopyReviewTypeControllerTest {
  @Test
  void offers_reviews_to_copy_but_not_partnership_business() {
    CasePageFixture scene = CasePageFixture.partnerships().findFirst().orElseThrow();
    OpenDraft draft = TemplateDraft.draft(scene, text -> text);

    String html =
        TestPageRenderer.html(
            FormFlow.of(form -> CopyReviewTypeController.page(draft)).show(FormData.empty()));

    assertThat(html)
        .contains("A copy of: " + scene.framework.caseTypes().get(0).name())
        .doesNotContain("value=\"" + scene.framework.matterTypes().get(0).id() + "\"");
  }
}
