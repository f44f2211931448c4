package org.candour.deploy.browser;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The policy editor is accessible and suits a phone:")
@Tag("long")
class PolicyEditorPagesIT extends AbstractPageSweep {
  private static final String DRAFT = "/p/kent/policy/draft";

  @Test
  void pathway_step_panel_and_question_builder() {
    BrowserUser user = signedIn("kent", "Diane Whitlock");
    user.beginsDraft();
    check(DRAFT + "/pathway?at=reviews.rapid-review");
    check(page.locator(".cd-join a").last().getAttribute("href"));
    check(DRAFT + "/overview/panels");
    check(page.locator("main tbody th a").first().getAttribute("href"));
    check(DRAFT + "/build/reviews.rapid-review.referral.asks");

    user.open("/policy/draft");
    user.press("Set it aside");
  }
}
