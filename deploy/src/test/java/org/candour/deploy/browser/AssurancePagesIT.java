package org.candour.deploy.browser;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the demo's audits, courses and reports, and changes none of them. */
@DisplayName("The pages for audits, learning and scrutiny are accessible and suit a phone:")
@Tag("long")
class AssurancePagesIT extends AbstractPageSweep {

  @Test
  void audit_grid_and_return_form() {
    BrowserUser user = signedIn("dudley", "Angela Dunn");
    String audit = matter(user, "multi-agency-audit", "Neglect of teenagers") + "/audit";
    check(audit);
    check(audit + "/report");
    check(audit + "/report?preview=true");

    user.signInAs("Farah Aziz");
    check(audit + "/forms/icb/subject-2");
  }

  @Test
  void course() {
    BrowserUser user = signedIn("dudley", "Tessa Crane");
    check(matter(user, "multi-agency-course", "Self-neglect and mental capacity") + "/learning");
  }

  @Test
  void scrutineers_home_and_worksheet() {
    BrowserUser user = signedIn("mk-together", "Imran Qureshi");
    check("/scrutiny");
    for (String name : List.of("home", "late", "audits", "recommendations", "diary")) {
      check("/scrutiny/" + name);
    }
    user.open("/scrutiny/audits");
    check(page.locator("main tbody th a[href*=mk-together]").first().getAttribute("href"));
    check(page.locator("main a[href*='/worksheets/']").first().getAttribute("href"));
  }

  @Test
  void history_import() {
    signedIn("kent", "Diane Whitlock");
    checkAll("/p/kent/history", "/p/kent/history/import/reviews");
  }

  private String matter(BrowserUser user, String register, String title) {
    user.open("/business/" + register);
    return link(title);
  }
}
