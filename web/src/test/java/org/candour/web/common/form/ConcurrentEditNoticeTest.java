package org.candour.web.common.form;

import static org.candour.web.PageEvents.stepDone;
import static org.candour.web.TestPageRenderer.formData;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.domain.journal.ReviewStepKey;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form for a step that was done in the meantime")
class ConcurrentEditNoticeTest {
  private static final ReviewStepKey STEP = new ReviewStepKey("", "told");

  private final PathwayCaseFixture done =
      new PathwayCaseFixture().does("manager", stepDone("", "told"));

  private static FormData wrote(String text) {
    return formData("answer-how", text);
  }

  @Test
  void leads_to_the_result_after_a_double_click() {
    assertTrue(ConcurrentEditNotice.isDoubleSubmit(done.view("manager"), STEP, wrote("")));
    assertFalse(
        ConcurrentEditNotice.isDoubleSubmit(done.view("manager"), STEP, wrote("By a letter.")));
    assertFalse(ConcurrentEditNotice.isDoubleSubmit(done.view("director"), STEP, wrote("")));
  }

  @Test
  void names_who_submitted_first_and_returns_the_typed_text() {
    ConcurrentEditNotice notice =
        ConcurrentEditNotice.of(done.view("director"), STEP, "/case", wrote("By a letter."))
            .orElseThrow();
    String html =
        TestPageRenderer.page(
            "form/quicker.vm", CaseHeader.subpage(done.view("director"), "Done"), notice);
    assertTrue(html.contains("Another user recorded “"), html);
    assertTrue(html.contains("By a letter."), html);
    assertTrue(
        ConcurrentEditNotice.of(
                done.view("director"), new ReviewStepKey("review-1", "one"), "", wrote(""))
            .isEmpty());
  }
}
