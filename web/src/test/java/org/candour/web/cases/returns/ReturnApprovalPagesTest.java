package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a return that needs a manager's approval")
class ReturnApprovalPagesTest {
  private static Optional<StepStatus> step(CaseView view) {
    return view.assessment().reviews().get(0).steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .findFirst();
  }

  /** Renders the page of a return as if its policy required approval. */
  private static String page(ManagerApprovalPanel approval) {
    CaseView view =
        CasePageFixture.allAdvanced()
            .map(CasePageFixture::view)
            .filter(caseView -> step(caseView).isPresent())
            .findFirst()
            .orElseThrow();
    StepStatus step = step(view).orElseThrow();
    ReturnView returnView =
        ReturnViewFixture.of(
            view,
            new ReturnLocator(view.reference(), "review-1", step.step().id(), "police"),
            "The police",
            step,
            step.step().questions(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    ReturnPage plain =
        ReturnPage.of(returnView, List.of(), FormData.empty(), List.of(), CasePageFixture.NOW);
    ReturnPage shown =
        new ReturnPage(
            plain.request(),
            plain.links(),
            plain.draft(),
            approval,
            plain.files(),
            plain.documents(),
            plain.sent(),
            plain.withdrawable(),
            plain.received(),
            plain.options(),
            plain.restricted());
    FormPage page = new FormPage("returns/return.vm", CaseHeader.subpage(view, "Answer"), shown);
    return TestPageRenderer.html(
        FormFlow.of(form -> page).show(TestPageRenderer.formData("manager", "pat")));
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
