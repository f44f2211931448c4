package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class FamilyIT extends BrowserTest {
  private static void follow(Page page, String link) {
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link)).first().click();
    page.waitForLoadState();
  }

  @Test
  void a_family_is_given_at_referral_then_added_to_changed_and_removed() {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "dudley");
    user.signInAs("Angela Dunn");
    user.open("/refer/child-rapid-review");
    ReferralDriver referral =
        ReferralDriver.answeringAll(
            user,
            Map.of(
                "agency",
                "dudley-council",
                "fact-child-name",
                "Isla Thornbury",
                "fact-abuse",
                "suspected",
                "fact-died",
                "no",
                "fact-seriously-harmed",
                "yes"));
    referral.continueTo("family");
    user.press("Add a family or household member");
    user.answer("relative-1-name", "Gemma Thornbury");
    user.answer("relative-1-relationship", "mother");

    assertAccessible(page);
    screenshot(page, "family-referral");
    referral.send();

    follow(page, "Family and chronology");
    follow(page, "Add a person");
    user.answer("detail-relationship", "mothers-partner");
    page.locator("#detail-do-not-contact").check();
    assertAccessible(page);
    user.press("Save");
    assertThat(page.locator(".app-genogram svg").getAttribute("aria-label"))
        .contains("Gemma Thornbury (mother)", "Name not known (mother’s partner)");
    user.assertShows("Do not contact");
    assertAccessible(page);

    follow(page, "Show as a list");
    assertAccessible(page);
    follow(page, "Change Name not known");
    user.answer("detail-name", "Carl Webb");
    page.locator("#detail-do-not-contact").uncheck();
    user.press("Save");
    assertThat(page.locator("main").innerText())
        .contains("Carl Webb")
        .doesNotContain("Do not contact");

    follow(page, "Show as a list");
    follow(page, "Remove Gemma Thornbury");
    user.press("Remove this person");
    user.assertShows("Not shown in the genogram");
    user.assertShows("No mother is recorded");
  }
}
