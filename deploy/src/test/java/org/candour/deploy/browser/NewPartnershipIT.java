package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Covers the flow from “Open a partnership” to the first referral, with two users in two browsers.
 */
@DisplayName("A new partnership")
@Tag("long")
class NewPartnershipIT extends BrowserTest {
  private static final Locator.CheckOptions FORCED = new Locator.CheckOptions().setForce(true);

  private static String opened(BrowserUser robin, String name) {
    robin.page().navigate("/operator/partnerships/open");
    robin.answer("name", name);
    robin.answer("person", "Jo Hartley");
    for (Map.Entry<String, String> field :
        Map.of("region", "england-and-wales", "covers", "children", "agency", "council")
            .entrySet()) {
      Locator choice =
          robin
              .page()
              .locator("input[name='" + field.getKey() + "'][value='" + field.getValue() + "']");
      if (choice.count() > 0) { // a choice with only one option is not asked
        choice.check(FORCED);
      }
    }
    robin.press("Create the partnership");
    return robin.page().locator("#link").innerText();
  }

  @Test
  void is_usable_immediately() {

    Page robins = page();
    Page jos = page();

    String name = "Ashmere " + UUID.randomUUID().toString().substring(0, 8);
    BrowserUser robin = signedIn(robins, "", "Robin Ellis");
    robin.assertShows("You cannot see their cases or people");
    assertAccessible(robins);
    String link = opened(robin, name);
    assertAccessible(robins, "new-partnership-link");

    jos.navigate(link);
    jos.locator("main a:has-text('Sign in')").click();
    jos.locator("button:has-text('Jo Hartley')").click();
    BrowserUser jo = new BrowserUser(jos, "");
    jo.press("I am Jo Hartley");
    jo.assertShows("Finish setting up your policy");
    assertAccessible(jos, "new-partnership-tasks");

    jos.locator("main a:has-text('Refer a case')").click();
    jos.locator("main a[href*='/refer/rapid-review']").first().click();
    Map<String, String> answers =
        Map.of("agency", "council", "fact-abuse", "suspected", "fact-died", "yes");

    new ReferralDriver(jo, answers, jo::press).send();
    jo.assertShows("The review has started");

    Page again = page();
    assertEquals(410, again.navigate(link).status());
    assertTrue(again.title().startsWith("This link has already been used"), again.title());
    String aCase = jos.url().replaceAll("\\?.*", "");
    assertEquals(404, robins.navigate(aCase).status(), "an operator opens no case");
    assertEquals(404, robins.navigate(aCase.replaceAll("/cases/.*", "/work")).status());
  }

  @Test
  void is_closed_and_opened_again_by_the_operator() {
    String name = "Closeford " + UUID.randomUUID().toString().substring(0, 8);
    BrowserUser robin = signedIn(page(), "", "Robin Ellis");
    String link = opened(robin, name);
    Page jos = page();
    BrowserUser jo = signedIn(jos, "", "Jo Hartley");
    jos.navigate(link);
    jo.press("I am Jo Hartley");
    for (String button : new String[] {"Close the partnership", "Reopen the partnership"}) {
      robin.page().navigate("/operator/partnerships");
      robin.page().locator("tr:has-text('" + name + "') a").click();
      assertAccessible(robin.page());
      robin.press(button);
      jos.reload();
      assertEquals(
          button.startsWith("Close"),
          jos.locator("main").innerText().contains("This partnership is closed"));
    }
    screenshot(robin.page(), "operator-partnerships");
  }

  @Test
  void tries_its_policy_in_a_sandbox_with_a_clock_of_its_own() {
    Page page = page();
    BrowserUser v = signedIn(page, "kent", "Diane Whitlock");
    v.open("/sandbox");
    assertAccessible(page);
    v.press(
        page.locator("main a:has-text('Go to the practice area')").count() > 0
            ? "Start a new practice area"
            : "Open a practice area");
    v.assertShows("Choose who to act as");
    assertAccessible(page);
    v.press("Partnership Team Manager");
    String day = page.locator(".cd-sandbox").innerText();
    assertTrue(day.contains("You are Partnership Team Manager"), day);
    assertAccessible(page);
    page.locator(".cd-sandbox a").click();
    v.press("1 week");
    assertTrue(!page.locator(".cd-sandbox").innerText().equals(day), day);
    screenshot(page, "sandbox");
    Page other = page();
    new BrowserUser(other, "").signInAs("Grace Adeyemi");
    assertEquals(404, other.navigate(page.url()).status());
  }

  @Test
  void is_opened_only_by_an_operator() {
    Page page = page();
    new BrowserUser(page, "").signInAs("Grace Adeyemi");
    assertEquals(404, page.navigate("/operator/partnerships").status());
    assertEquals(404, page.navigate("/operator/partnerships/open").status());
  }
}
