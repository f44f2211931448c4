package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A group's recurring duty")
@Tag("long")
class DutiesIT extends BrowserTest {
  @Test
  void is_recorded_and_withdrawn_without_scripts() {
    BrowserUser v = new BrowserUser(pageWithoutJavaScript(), "mk-together");
    v.signInAs("Grace Adeyemi");
    v.open("/meetings");
    v.page().locator("a[href$='/groups/mktsp']").click();
    screenshot(v.page(), "body");
    v.assertShows("Programme of meetings");
    v.page().getByText("Standing items").click();
    v.assertShows("Training and workforce");
    v.page().locator("a[href$='/duties/yearly-contributions']").click();
    v.page().getByText("Record work done outside Candour").click();
    v.page().locator("#note").fill("The shares are unchanged.");
    v.page().locator("[name=happened-day]").fill("2");
    v.page().locator("[name=happened-month]").fill("6");
    v.page().locator("[name=happened-year]").fill("2025");
    screenshot(v.page(), "duty");
    v.press("Record");
    v.assertShows("Your changes have been recorded");
    assertTrue(v.page().url().contains("/duties/yearly-contributions"), v.page().url());
    v.assertShows("The shares are unchanged.");
    v.page().locator("main a[href$='/back']").first().click();
    v.press("Withdraw");
    v.assertShows("The entry has been withdrawn.");
    assertFalse(v.page().content().contains("The shares are unchanged."));
  }
}
