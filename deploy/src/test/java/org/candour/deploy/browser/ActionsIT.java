package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Map;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("An action after a review, on the pages")
@Tag("long")
class ActionsIT extends BrowserTest {

  @Test
  void goes_to_an_agency_without_case_access_which_reports_what_changed() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase =
        v.refers(
            "adult-rapid-review",
            "cnwl",
            BrowserUser.weekdaysAgo(6),
            Map.of(
                "subject", "adult",
                "subject-name", "Adult Maple",
                "abuse", "suspected",
                "died", "no",
                "seriously-harmed", "yes",
                "place", "our-area",
                "care-needs", "yes",
                "worked-together", "yes"));
    page.navigate(aCase + "/actions/add");
    page.locator("#recommends").fill("Say who leads.");
    page.locator("#what-1").fill("Name the lead on the ward board.");
    page.locator("#measure-1").fill("Every ward has done it.");
    page.locator("#owner-1").selectOption("mkuh");
    v.date("by-1", TestClock.today().plusDays(30));
    assertAccessible(page);
    screenshot(page, "actions-added");
    v.press("Save");
    v.assertShows("Say who leads.");
    assertAccessible(page);

    v.signInAs("Priya Nair");
    v.assertNotFound(aCase);
    page.navigate(aCase + "/actions/1");
    v.assertShows("Name the lead on the ward board.");
    page.locator("input[value='done']").check(new Locator.CheckOptions().setForce(true));
    page.locator("#text").fill("Every ward does since May.");
    assertAccessible(page);
    screenshot(page, "action-reported");
    v.press("Save");
    v.assertShows("Awaiting sign-off");

    v.signInAs("Grace Adeyemi");
    page.navigate(aCase + "/actions/1");
    v.press("Sign off this action");
    v.open("/actions?which=closed&text=lead+on+the+ward+board");
    assertEquals(1, page.locator("tbody tr").count());
    assertAccessible(page);
  }
}
