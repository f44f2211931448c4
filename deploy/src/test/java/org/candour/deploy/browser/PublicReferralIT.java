package org.candour.deploy.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The public referral form")
@Tag("long")
class PublicReferralIT extends BrowserTest {
  @Test
  void takes_a_care_homes_referral_and_file_to_a_case() {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "mk-together");
    user.open("/refer");
    user.assertShows("call 999");
    assertAccessible(page);
    page.locator("main a[href$='/adult-rapid-review']").click();
    user.answer("agency", "_unlisted");
    page.getByLabel("Name of your organisation").fill("Larch House");
    page.getByLabel("Your name").fill("Jo Penn");
    page.getByLabel("Your work email address").fill("jo.penn@example.org");
    page.getByLabel("Your work telephone number").fill("01632 960 555");
    user.facts(Map.of("subject", "adult", "subject-name", "Adult Larch", "abuse", "suspected"));
    user.answersTheRest();
    assertAccessible(page);
    user.press("Continue");
    page.locator("#file")
        .setInputFiles(
            new FilePayload(
                "Care notes.txt", "text/plain", "A note.".getBytes(StandardCharsets.UTF_8)));
    assertAccessible(page);
    user.press("Send the referral");
    String reference = page.locator(".govuk-panel strong").innerText();

    user.signInAs("Grace Adeyemi");
    user.assertShows("Accept or decline");
    user.open("/referrals/" + reference);
    user.answer("do", "accept");
    assertAccessible(page);
    user.press("Confirm");
    user.assertShows("Referral accepted");
    page.navigate(page.url().replaceFirst("[?].*", "/files"));
    user.assertShows("Care notes.txt");
  }

  @Test
  void has_one_referral_waiting_in_the_demo() {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "dudley");
    user.signInAs("Angela Dunn");
    page.getByText("Accept or decline a referral").click();
    user.assertShows("This is a fictional referral for the demo");
  }
}
