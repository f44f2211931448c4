package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A user's sessions")
@Tag("long")
class SessionsIT extends BrowserTest {
  /** A user whom no other test keeps signed in. */
  private static final String USER = "Alan Dixon";

  @Test
  void are_listed_and_ended_from_another_device_without_scripts() {
    Page left = page();
    new BrowserUser(left, "stockport").signInAs(USER);
    Page here = pageWithoutJavaScript();
    BrowserUser user = signedIn(here, "stockport", USER);

    here.locator("footer a:has-text('Your account')").click();
    here.locator("main a:has-text('Where you are signed in')").click();
    user.assertShows("Sign out everywhere else");
    assertTrue(here.locator("tbody tr").count() >= 2, here.url());
    user.press("Sign out everywhere else");

    user.assertShows("Your remaining sessions are listed below.");
    assertEquals(1, here.locator("tbody tr").count());
    left.reload();
    assertTrue(left.url().contains("/sign-in"), left.url());
  }
}
