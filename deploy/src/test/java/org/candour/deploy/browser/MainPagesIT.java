package org.candour.deploy.browser;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads one page of each main kind, and changes nothing. */
@DisplayName("The main kinds of page")
class MainPagesIT extends AbstractPageSweep {
  @Test
  void are_accessible_and_suit_a_phone() {
    BrowserUser user = signedIn("mk-together", "Grace Adeyemi");
    String aCase = demoCase(user, "Raymond Tolley");
    user.open("/meetings");
    String meeting = page.locator(".cd-meetings a").first().getAttribute("href");
    checkAll(
        "/p/mk-together/work",
        "/p/mk-together/cases",
        aCase,
        meeting,
        "/p/mk-together/refer/child-rapid-review",
        "/p/mk-together/overview",
        "/public/mk-together");
  }
}
