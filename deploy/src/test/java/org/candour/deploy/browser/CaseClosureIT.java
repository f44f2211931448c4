package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("On the pages a case that was opened by mistake")
@Tag("long")
class CaseClosureIT extends BrowserTest {
  private static final Map<String, String> FACTS =
      Map.of(
          "child-name", "Child Alder",
          "council-aware", BrowserUser.weekdaysAgo(4).toString(),
          "abuse", "suspected",
          "died", "no",
          "seriously-harmed", "yes",
          "looked-after", "no");

  /** Refers a case for the named child. */
  private static String referred(BrowserUser v, String child) {
    Map<String, String> facts = new LinkedHashMap<>(FACTS);
    facts.put("child-name", child);
    return v.refers("child-rapid-review", "dudley-council", BrowserUser.weekdaysAgo(3), facts);
  }

  private static String reference(String aCase) {
    return aCase.substring(aCase.lastIndexOf('/') + 1);
  }

  @Test
  void is_closed_after_a_preview_links_to_the_other_case_and_can_be_reopened() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    String goesOn = referred(v, "Child Rowan");
    String twice = referred(v, "Child Rowan or Rowen");
    page.navigate(twice + "/manage");
    page.locator("a:has-text('Close this case')").click();
    v.press("Continue");
    v.assertShows("Enter why the case was opened by mistake");
    page.locator("#instead").fill("case " + reference(goesOn).toLowerCase(Locale.UK));
    page.locator("#reason").fill("The referral was sent twice.");
    assertAccessible(page);
    screenshot(page, "mistake-form");
    v.press("Continue");
    v.assertShows("Close this case?");
    assertAccessible(page);
    screenshot(page, "mistake-check");
    v.press("Close the case");
    v.assertShows("This case was opened by mistake");
    v.assertShows("it has no tasks");
    assertAccessible(page);
    screenshot(page, "mistake-closed");
    page.locator(".app-inset--attention a:has-text('" + reference(goesOn) + "')").click();
    assertTrue(page.url().endsWith(reference(goesOn)), page.url());
    v.open("/cases?text=" + reference(twice));
    v.assertShows("Opened by mistake");
    screenshot(page, "mistake-listed");
    page.navigate(twice);
    page.locator("a:has-text('Reopen this case')").click();
    v.press("Withdraw the entry");
    page.navigate(twice);
    assertEquals(0, page.locator("h2:has-text('Opened by mistake')").count());
  }

  @Test
  void is_closed_by_the_business_unit_alone() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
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
