package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A draft is tried in a sandbox:")
@Tag("long")
class SandboxIT extends BrowserTest {

  @Test
  void as_it_was_saved_last_and_anew_after_the_next_save() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "kent");
    v.signInAs("Diane Whitlock");
    v.beginsDraft();
    page.locator("a:has-text('in a practice area')").click();
    assertAccessible(page);
    v.press("Try your draft in a new practice area");
    v.assertShows("Choose who to act as");
    v.press("1 day");
    String message = page.locator(".app-sandbox").innerText();
    assertTrue(message.contains("It began with your draft as saved on"), message);
    assertTrue(!message.contains("not acting as anyone yet"), message);

    v.open("/policy/draft/text");
    v.editsDraftText(text -> text + "\n# Tried.\n");
    v.press("Save");
    v.open("/sandbox");
    v.assertShows("The draft has changed since it was opened");
    assertAccessible(page);
    screenshot(page, "sandbox-of-a-draft");
    v.press("Use your latest draft");
    v.assertShows("Choose who to act as");
    String newest = page.url();

    v.open("/sandbox");
    v.press("Close the practice area");
    assertEquals(0, page.locator("a:has-text('Go to the practice area')").count());
    v.assertNotFound(newest);
  }
}
