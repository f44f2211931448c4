package org.candour.deploy.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.time.LocalDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each test types in a form of its own, because drafts outlive a browser and all tests share the
 * demo's users.
 */
@DisplayName("What is typed in a long form")
@Tag("long")
class DraftsIT extends BrowserTest {

  private static String newCase(BrowserUser user) {
    return user.refersNearMiss(
        "Child Hazel", LocalDate.of(2014, 3, 2), BrowserUser.weekdaysAgo(10));
  }

  @Test
  void survives_a_lost_connection_and_leaving_and_goes_once_it_is_sent() {
    Page page = page();
    BrowserUser user = signedIn(page, "stockport", "Fiona Grant");
    String notes = newCase(user) + "/contacts/people/subject/record";
    page.navigate(notes);
    Locator form = page.locator("form:has(.cd-draft-status)").first();
    Locator text = form.locator("textarea").first();

    page.route("**/kept/draft", Route::abort);
    text.fill("Typed without a connection");
    user.assertShows("we cannot reach the service");
    page.unroute("**/kept/draft");
    user.assertShows("Draft saved at");

    text.fill("Typed just before leaving");
    page.locator("footer a[href='/help']").click();
    page.waitForURL("**/help");
    page.navigate(notes);
    assertThat(text).hasValue("Typed just before leaving");
    assertAccessible(page);

    form.locator("button").first().click();
    page.waitForURL(url -> url.contains("done="));
    page.navigate(notes);
    assertThat(text).hasValue("");
  }

  @Test
  void is_saved_by_a_button_without_scripts_and_can_be_deleted() {
    Page page = pageWithoutJavaScript();
    BrowserUser user = signedIn(page, "stockport", "Fiona Grant");
    page.navigate(newCase(user) + "/set-aside");
    user.answer("reason", "Perhaps a duplicate");

    user.press("Save draft");
    user.assertShows("We saved your answers.");
    assertThat(page.locator("#reason")).hasValue("Perhaps a duplicate");

    user.press("Delete draft");
    assertThat(page.locator("#reason")).hasValue("");
  }
}
