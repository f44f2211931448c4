package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A case on the pages")
@Tag("long")
class AccessIT extends BrowserTest {

  @Test
  void shows_nothing_before_what_the_framework_asks_has_been_declared() {
    Page page = narrowPage();
    BrowserUser v = signedIn(page, "kent", "Diane Whitlock");
    String aCase =
        v.refers(
            "rapid-review",
            "county-council",
            BrowserUser.weekdaysAgo(5),
            Map.of("child-name", "Child Juniper", "abuse", "suspected"));
    v.signInAs("Amara Cole");
    page.navigate(aCase);
    assertTrue(page.url().endsWith("/declare"), page.url());
    v.assertShows("I have no conflict of interest in this case");
    v.assertShows("Child Juniper");
    assertAccessible(page, "declare-first");
    v.press("Confirm and continue");
    v.assertShows("Confirm every statement");
    page.navigate(aCase + "/history");
    assertTrue(page.url().endsWith("/declare"), page.url());
    assertEquals(404, page.navigate(aCase + "/export").status());
    v.declares(aCase);
    page.navigate(aCase);
    assertTrue(page.content().contains("Child Juniper"));
  }

  @Test
  void shows_its_access_log_only_to_those_who_oversee_it() {
    Page page = page();
    BrowserUser user = signedIn(page, "dudley", "Angela Dunn");
    user.open("/cases");
    String aCase = page.locator("tbody th a").first().getAttribute("href");
    page.navigate(aCase + "/history");
    page.locator("a:has-text('Access log')").click();
    user.assertShows("Angela Dunn");
    user.assertShows("Case history");

    user.signInAs("Marie Lennox");
    page.navigate(aCase + "/history");
    assertEquals(0, page.locator("a:has-text('Access log')").count());
    user.assertNotFound(aCase + "/readings");
  }

  @Test
  void is_closed_by_the_business_unit_alone() {
    Page page = page();
    BrowserUser v = signedIn(page, "mk-together", "Grace Adeyemi");
    v.open("/cases");
    String aCase = page.locator("tbody th a").first().getAttribute("href");
    page.navigate(aCase + "/manage");
    assertEquals(1, page.locator("a:has-text('Close this case')").count());
    v.signInAs("Imran Qureshi");
    page.navigate(aCase + "/manage");
    assertEquals(0, page.locator("a:has-text('Close this case')").count());
    v.assertNotFound(aCase + "/set-aside");
  }
}
