package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Page;
import java.time.LocalDate;
import org.candour.time.Civil;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A policy is changed on its pages:")
class PolicyDraftIT extends BrowserTest {

  @Test
  void written_by_one_and_approved_by_another_without_scripts() {
    flow(pageWithoutJavaScript(), far(), false);
  }

  @Test
  void and_with_them_on_a_small_screen() {
    flow(narrowPage(), far().plusDays(1), true);
  }

  /**
   * Runs the whole flow.
   *
   * @param looks whether to check each page too, which needs JavaScript
   */
  private void flow(Page page, LocalDate from, boolean looks) {
    Visitor v = new Visitor(page, "stockport");
    v.becomes("Fiona Grant");
    v.open("/policy");
    page.locator("a:has-text('Change this policy')").click();
    looks(looks, page, "draft-none");
    v.press("Begin a draft");
    v.says("Your policy in force has not changed");

    page.locator("a:has-text('or as text')").click();
    String text = page.locator("#text").inputValue();
    page.locator("#text")
        .fill(text.replace("referral: Form A", "referral: Form " + from.getDayOfMonth()));
    looks(looks, page, "draft-text");
    v.press("Save");
    v.says("One sentence changed");
    v.says("Referral: Form " + from.getDayOfMonth());
    looks(looks, page, "draft");

    page.locator("a:has-text('Send it for approval')").click();
    v.press("Send for approval");
    v.says("Give the day from which it is to hold");
    v.date("from", from);
    looks(looks, page, "draft-send");
    v.press("Send for approval");
    v.says("Waits for approval");
    assertFalse(page.content().contains("I approve it"), "not by whoever wrote it");

    v.becomes("Ben Yardley");
    v.says("A change of your policy waits for you");
    page.locator("a:has-text('and approve or return it')").click();
    looks(looks, page, "proposal");
    v.answer("answer", "approve");
    v.press("Send your answer");
    v.says("Approved, not in force yet");
    looks(looks, page, "versions");

    page.locator("a:has-text('Withdraw')").first().click();
    v.answer("reason", "It was a test.");
    v.press("Withdraw it");
    v.says("will not take effect");
  }

  /** Returns a date so far ahead that no other test on the shared service uses the new version. */
  private static LocalDate far() {
    return LocalDate.now(Civil.LONDON).plusDays(600);
  }

  private void looks(boolean looks, Page page, String name) {
    if (!looks) {
      return;
    }
    assertNoBarriers(page);
    assertEquals(
        0,
        page.evaluate(
            "document.documentElement.scrollWidth - document.documentElement.clientWidth"),
        page.url());
    screenshot(page, "policy-" + name);
  }
}
