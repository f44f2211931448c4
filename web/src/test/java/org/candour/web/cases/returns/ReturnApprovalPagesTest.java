package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.domain.form.Option;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a return that needs a manager's approval")
class ReturnApprovalPagesTest {

  /** Renders the page of a return as if its policy required approval. */
  private static String page(ManagerApprovalPanel approval) {
    ReturnView returnView = ReturnViewFixture.any();
    ReturnPage plain =
        ReturnPage.of(
            returnView,
            List.of(),
            UnsentDrafts.NONE,
            FormData.empty(),
            List.of(),
            CasePageFixture.NOW,
            1);
    ReturnPage shown = RecordCopy.with(plain, "approval", approval);
    FormFlow page = flowOf("returns/return.vm", shown);
    return TestPageRenderer.html(page.show(TestPageRenderer.formData("manager", "pat")));
  }

  @Test
  void lets_the_author_choose_the_approver() {
    String html =
        page(
            new ManagerApprovalPanel(
                "ask", "Pat handed it back.", "Say <when>.", List.of(new Option("pat", "Pat"))));
    assertTrue(html.contains("<option value=\"pat\" selected>Pat</option>"), html);
    assertTrue(html.contains("Say &lt;when&gt;."), html);
    assertTrue(html.contains("value=\"ask\""), html);
    assertFalse(html.contains("value=\"send\""), html);
  }

  @Test
  void lets_the_manager_approve_or_hand_it_back() {
    String html = page(new ManagerApprovalPanel("agree", "Ann asks you to agree.", "", List.of()));
    assertTrue(html.contains("Approve and send"), html);
    assertTrue(html.contains("value=\"hand-back\""), html);
    assertFalse(html.contains("value=\"ask\""), html);
  }

  @Test
  void says_when_there_is_no_manager_to_choose() {
    assertThat(page(new ManagerApprovalPanel("ask", "", "", List.of())))
        .contains("Which manager will approve it?", "No one else in your agency")
        .doesNotContain("name=\"manager\"");
  }
}
