package org.candour.deploy.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Map;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A case on the pages")
@Tag("long")
class AccessIT extends BrowserTest {
  private static final Map<String, String> FACTS =
      Map.of(
          "subject", "adult",
          "subject-name", "Adult Juniper",
          "abuse", "suspected",
          "died", "no",
          "seriously-harmed", "yes",
          "place", "our-area",
          "care-needs", "yes",
          "worked-together", "yes");

  private static String referred(BrowserUser v) {
    return v.refers("adult-rapid-review", "cnwl", BrowserUser.weekdaysAgo(6), FACTS);
  }

  private static String reference(String aCase) {
    return aCase.substring(aCase.lastIndexOf('/') + 1);
  }

  /** Checks whether any list, count or meeting visible to the signed-in user mentions the case. */
  private static boolean isMentioned(BrowserUser v, String aCase, String... more) {
    String reference = reference(aCase);
    v.open("/cases?text=" + reference);
    boolean listed = v.page().locator("tbody a[href$='/" + reference + "']").count() > 0;
    for (String path : more) {
      v.page().navigate(path);
      listed |= v.page().content().contains(reference);
    }
    return listed;
  }

  private static Locator agenda(Page page) {
    return page.locator(".app-meeting__items > li");
  }

  private static int openCases(BrowserUser v) {
    v.open("/cases?status=open");
    return v.page().locator("#shown").allInnerTexts().stream()
        .mapToInt(shown -> Integer.parseInt(shown.replaceFirst("(?s).* of (\\d+).*", "$1")))
        .sum();
  }

  @Test
  void is_accessible_to_an_agency_contact_and_the_colleagues_they_name() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = referred(v);
    page.navigate(aCase + "/reviews/review-1/agencies");
    // The referring agency may be ticked already.
    page.locator("input[name='agencies'][value='cnwl']")
        .uncheck(new Locator.UncheckOptions().setForce(true));
    page.locator("input[name='agencies'][value='tvp']")
        .check(new Locator.CheckOptions().setForce(true));
    assertEquals("tom-ferris", page.locator("#contact-tvp").inputValue(), "who was it last");
    assertAccessible(page);
    screenshot(page, "agencies-and-contacts");
    v.press("Request returns");
    v.assertShows("Returns requested");
    page.navigate("/kept");
    assertFalse(page.content().contains(reference(aCase)), "a sent request leaves no draft");
    page.navigate(aCase + "/access");
    v.assertShows("Tom Ferris, contact");
    assertAccessible(page);
    screenshot(page, "who-answers-for-agencies");
    for (String other : new String[] {"Karen Shaw", "James Mbeki"}) {
      v.signInAs(other);
      v.assertNotFound(aCase);
    }
    v.signInAs("Tom Ferris");
    assertEquals(200, page.navigate(aCase).status());
    page.navigate(aCase + "/access");
    // The business unit's contact is named only as the person to ask for a colleague's account.
    String rest = page.content().replaceAll(".*with their name and work email address.*", "");
    assertFalse(rest.contains("Grace Adeyemi"), "no one from another agency is listed");
    page.locator("#answers-tvp").selectOption("karen-shaw");
    page.locator("form:has(#answers-tvp) button").click();
    v.assertShows("Access to this case has been updated");
    assertAccessible(page);
    screenshot(page, "as-contact");
    v.signInAs("Karen Shaw");
    assertEquals(200, page.navigate(aCase).status());
    assertTrue(isMentioned(v, aCase));
    v.signInAs("Tom Ferris");
    page.navigate(aCase + "/access");
    v.press("Remove access");
    v.signInAs("Karen Shaw");
    v.assertNotFound(aCase);
  }

  @Test
  void is_hidden_everywhere_from_a_user_who_declares_a_conflict_of_interest() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = referred(v);
    v.does(aCase, "begin", BrowserUser.weekdaysAgo(5));
    String meeting = v.schedulesMeeting(aCase, "recommendation");
    v.signInAs("Susan Bright");
    int before = openCases(v);
    assertTrue(isMentioned(v, aCase));
    page.navigate(meeting);
    int items = agenda(page).count();
    page.navigate(aCase + "/manage");
    page.locator("a:has-text('Declare a conflict of interest')").click();
    assertAccessible(page);
    screenshot(page, "conflict");
    page.locator("#reason").fill("The man is my uncle.");
    v.press("Declare the conflict and withdraw");
    v.assertShows("You can no longer see this case");
    assertFalse(isMentioned(v, aCase, meeting, "/p/mk-together/work?whose=all"));
    assertEquals(before - 1, openCases(v));
    page.navigate(meeting);
    assertEquals(items - 1, agenda(page).count());
    v.assertNotFound(aCase);

    v.signInAs("Grace Adeyemi");
    page.navigate(aCase + "/manage");
    page.locator("a:has-text('Who can see this case')").click();
    v.assertShows("Susan Bright");
    v.assertShows("People excluded by a conflict of interest");
    assertAccessible(page);
    screenshot(page, "who-may-open");
    v.arrive(meeting, "susan-bright", "david-oyelaran");
    assertThat(page.locator(".app-attendance tr:has-text('Susan Bright')"))
        .containsText("Withdraws from item");
    page.navigate(aCase + "/access");
    v.press("The conflict has ended");
    v.assertShows("Access to this case has been updated");
    v.signInAs("Susan Bright");
    assertEquals(200, page.navigate(aCase).status());
  }

  @Test
  void is_temporarily_accessible_on_request_and_reveals_nothing_before() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = referred(v);
    v.signInAs("Karen Shaw");
    String answer = "";
    for (String asked : new String[] {reference(aCase), "MK-1999-0001"}) {
      v.assertNotFound(aCase.replace(reference(aCase), asked));
      v.open("/ask-access");
      page.locator("#reference").fill(asked);
      v.press("Send request");
      v.assertShows("Enter why you need access to the case");
      assertAccessible(page);
      page.locator("#reason").fill("We are looking into his neighbour.");
      v.press("Send request");
      v.assertShows("Request received. If the case exists");
      String bannerText = page.locator(".govuk-notification-banner").innerText();
      assertTrue(answer.isEmpty() || answer.equals(bannerText), bannerText);
      answer = bannerText;
    }
    v.signInAs("Grace Adeyemi");
    v.open("/work");
    page.locator("#tasks a[href$='/" + reference(aCase) + "/access']").click();
    v.assertShows("We are looking into his neighbour.");
    v.press("Give access");
    v.assertShows("Enter the date on which their access should end");
    screenshot(page, "requests");
    v.date("until-karen-shaw", TestClock.today());
    v.press("Give access");
    v.assertShows("Access to this case has been updated");
    page.navigate(aCase + "/access");
    v.assertShows("Access granted until");
    v.signInAs("Karen Shaw");
    assertEquals(200, page.navigate(aCase).status());
    assertTrue(isMentioned(v, aCase));
    v.signInAs("Grace Adeyemi");
    page.navigate(aCase + "/access");
    v.press("Withdraw access");
    page.navigate(aCase + "/history");
    for (String text :
        new String[] {
          "Karen Shaw requested access to the case",
          "Karen Shaw was granted access to the case",
          "Access ended: Karen Shaw"
        }) {
      v.assertShows(text);
    }
    v.signInAs("Karen Shaw");
    v.assertNotFound(aCase);
  }

  @Test
  void is_visible_to_a_user_invited_to_one_item_only_in_that_item() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String firstCase = referred(v);
    v.does(firstCase, "begin", BrowserUser.weekdaysAgo(5));
    String meeting = v.schedulesMeeting(firstCase, "recommendation");
    String other = v.refers("adult-rapid-review", "tvp", BrowserUser.weekdaysAgo(6), FACTS);
    v.does(other, "begin", BrowserUser.weekdaysAgo(5));
    v.choose(other, "recommendation", "plan-meeting");
    String id = meeting.substring(meeting.lastIndexOf('/') + 1);
    v.answer("meeting", id);
    v.press("Book the meeting");
    v.signInAs("Karen Shaw");
    page.navigate(meeting);
    assertEquals(0, agenda(page).count());
    v.signInAs("Grace Adeyemi");
    page.navigate(meeting);
    page.locator("summary:has-text('Guests for this item')").click();
    v.answer("guest", "karen-shaw");
    v.press("Invite to this item");
    v.assertShows("The invitation has been recorded");
    assertAccessible(page);
    screenshot(page, "invited");
    v.signInAs("Karen Shaw");
    page.navigate(meeting);
    assertEquals(1, agenda(page).count());
    v.assertShows("You are invited to this item");
    assertEquals(0, page.locator("main a[href*='/cases/']").count());
    assertAccessible(page);
    screenshot(page, "as-invited");
    v.assertNotFound(firstCase);
    v.assertNotFound(other);
    assertFalse(isMentioned(v, other, meeting));
  }

  @Test
  void shows_nothing_before_what_the_framework_asks_has_been_declared() {
    Page page = narrowPage();
    BrowserUser v = new BrowserUser(page, "kent");
    v.signInAs("Diane Whitlock");
    String aCase =
        v.refers(
            "rapid-review",
            "county-council",
            BrowserUser.weekdaysAgo(5),
            Map.of("child-name", "Child Juniper", "panel-notified", "yes", "abuse", "suspected"));
    v.signInAs("Amara Cole");
    page.navigate(aCase);
    assertTrue(page.url().endsWith("/declare"), page.url());
    v.assertShows("I have no conflict of interest in this case");
    v.assertShows("Child Juniper");
    assertAccessible(page);
    screenshot(page, "declare-first");
    v.press("Confirm and continue");
    v.assertShows("Confirm every statement");
    page.navigate(aCase + "/history");
    assertTrue(page.url().endsWith("/declare"), page.url());
    assertEquals(404, page.navigate(aCase + "/export").status());
    v.declares(aCase);
    page.navigate(aCase);
    assertTrue(page.content().contains("Child Juniper"));
  }

  @Test
  void shows_its_access_log_only_to_those_who_oversee_it() {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "dudley");
    user.signInAs("Angela Dunn");
    user.open("/cases");
    String aCase = page.locator("tbody th a").first().getAttribute("href");
    page.navigate(aCase + "/history");
    page.locator("a:has-text('Access log')").click();
    user.assertShows("Angela Dunn");
    user.assertShows("Case history");

    user.signInAs("Marie Lennox");
    page.navigate(aCase + "/history");
    assertEquals(0, page.locator("a:has-text('Access log')").count());
    user.assertNotFound(aCase + "/readings");
  }
}
