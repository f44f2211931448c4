package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.web.CasePageFixture;
import org.candour.web.assurance.learning.CaseLearningController;
import org.candour.web.common.Link;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.reviews.commission.ReviewerController;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a case that show a link only once")
class OneTimeLinkPagesTest {
  private static final CaseView CASE = CasePageFixture.any().view();
  private static final String CASE_URL = CaseHeader.url(CASE.caller(), CASE.reference());
  private static final String LINK = "https://example.org/once";

  private static Document render(String template, Object view) {
    return Jsoup.parse(rendered(template, view));
  }

  @Test
  void give_the_reviewers_invitation_and_lead_back_to_the_report_tab() {
    Document page =
        render(
            "commission/invited.vm",
            new ReviewerController.InvitedPage(
                CaseHeader.of(CASE, "/report"),
                List.of(new InvitationLinkPage("Ruth <Vale>", LINK, "1 March 2026"))));

    assertThat(page.text()).contains("Ruth <Vale>", LINK, "1 March 2026");
    assertThat(page.expectFirst("a:containsOwn(Back to the reviewer)").attr("href"))
        .isEqualTo(CASE_URL + "/report#reviewer");
  }

  @Test
  void give_each_survey_link_and_lead_back_to_the_actions_tab() {
    Document page =
        render(
            "learning/survey-links.vm",
            new CaseLearningController.SurveyLinksPage(
                CaseHeader.of(CASE, "/actions"), List.of(Link.to("jo@example.org", LINK))));

    assertThat(page.text()).contains("jo@example.org", LINK);
    assertThat(page.expectFirst("a:containsOwn(Back to actions)").attr("href"))
        .isEqualTo(CASE_URL + "/actions");
  }
}
