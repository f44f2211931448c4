package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sweep")
@DisplayName("The pages")
@Tag("long")
class PagesIT extends BrowserTest {
  private static final String DOORS = "section.app-door:not([aria-labelledby='p-service'])";

  /** Whether to run the accessibility checker on every page of every partnership. */
  private static final boolean EVERYWHERE =
      System.getProperty("candour.barriers", "").equals("whole");

  /** Signs in as the first person listed for the partnership at this index. */
  private static void enter(Page page, int partnership) {
    page.navigate("/sign-in");
    page.locator("#all-users summary").click();
    page.locator(DOORS).nth(partnership).locator("button").first().click();
    page.waitForURL("**/work");
  }

  /** Returns every page that a user browsing the partnership can reach. */
  private static List<String> pages(Page page) {
    String base = page.url().replaceAll("/work.*", "");
    List<String> all =
        new ArrayList<>(
            List.of(
                "/work",
                "/work?whose=all",
                "/account",
                "/cases",
                "/meetings",
                "/meetings/call",
                "/ask-access",
                "/refer",
                "/settings",
                "/people",
                "/people/seats",
                "/people/readings",
                "/refusals",
                "/history",
                "/history/import/actions",
                "/history/removal",
                "/policy",
                "/scrutiny",
                "/scrutiny/audits"));
    all.replaceAll(path -> base + path);
    page.navigate(base + "/cases");
    Locator cases = page.locator("tbody th a");
    if (cases.count() > 0) {
      String first = cases.first().getAttribute("href");
      all.addAll(List.of(first, first + "/history", first + "/facts"));
      all.addAll(List.of(first + "/manage", first + "/access", first + "/conflict"));
      all.addAll(List.of(first + "/steps", first + "/known", first + "/meetings"));
      all.add(first + "/history/2");
      page.navigate(first + "/steps");
      page.locator(".app-tasks a").all().forEach(a -> all.add(a.getAttribute("href")));
      page.navigate(first + "/documents");
      page.locator("a[href*='/papers/']").all().forEach(a -> all.add(a.getAttribute("href")));
    }
    page.navigate(base + "/history");
    all.add(page.locator("tbody th a").last().getAttribute("href"));
    page.navigate(base + "/meetings");
    page.locator(".app-rows a").all().forEach(a -> all.add(a.getAttribute("href")));
    page.locator("a[href*='/groups/']").all().forEach(a -> all.add(a.getAttribute("href")));
    for (String group : all.stream().filter(url -> url.contains("/groups/")).toList()) {
      page.navigate(group);
      page.locator("a[href*='/duties/']").all().forEach(a -> all.add(a.getAttribute("href")));
    }
    page.navigate(base + "/refer");
    page.locator(".app-rows a").all().forEach(a -> all.add(a.getAttribute("href")));
    // Links to the policy's rules differ only in their fragment, and are one page.
    return all.stream().map(url -> url.replaceFirst("#.*", "")).distinct().toList();
  }

  @Test
  void ask_to_sign_in_first_and_then_redirect() {
    Page page = page();
    enter(page, 0);
    String cases = page.url().replace("/work", "/cases");
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign out")).click();
    page.waitForURL("**/signed-out");
    assertAccessible(page);
    page.navigate(cases);
    assertTrue(page.url().contains("/sign-in?to="), page.url());
    page.locator(DOORS).first().locator("button").first().click();
    page.waitForURL("**/cases");
  }

  @Test
  void list_a_users_sessions_and_end_one_on_another_device() {
    Page left = page();
    signInAsLastUser(left);
    Page here = pageWithoutJavaScript();
    signInAsLastUser(here);
    here.locator("footer a:has-text('Your account')").click();
    here.locator("main a:has-text('Where you are signed in')").click();
    assertTrue(here.locator("tbody tr").count() >= 2, here.url());
    screenshot(here, "sessions");
    here.locator("button:has-text('Sign out everywhere else')").click();
    assertEquals(1, here.locator("tbody tr").count());
    assertTrue(here.content().contains("Your remaining sessions are listed below."), here.url());
    left.reload();
    assertTrue(left.url().contains("/sign-in"), left.url());
    Page looked = page();
    signInAsLastUser(looked);
    looked.navigate("/sessions");
    assertAccessible(looked);
  }

  /** Signs in as a user whom no other test keeps signed in. */
  private static void signInAsLastUser(Page page) {
    page.navigate("/sign-in");
    page.locator("#all-users summary").click();
    page.locator(DOORS).nth(2).locator("button").last().click();
    page.waitForURL("**/work");
  }

  @Test
  void have_no_accessibility_violations_in_any_partnership() {
    Page page = page();
    page.navigate("/sign-in");
    int partnerships = page.locator(DOORS).count();
    Map<String, Integer> seen = new HashMap<>();
    for (int i = 0; i < partnerships; i++) {
      Page partnershipPage = page();
      enter(partnershipPage, i);
      for (String path : pages(partnershipPage)) {
        assertEquals(200, partnershipPage.navigate(path).status(), path);
        if (i == 0 || EVERYWHERE || shouldCheck(path, seen)) {
          assertAccessible(partnershipPage);
        }
      }
    }
  }

  /**
   * Samples pages because the checker is slow. After the first partnership it checks one more page
   * of each kind, and none of the pages that are the same in every partnership.
   */
  private static boolean shouldCheck(String path, Map<String, Integer> seen) {
    String kind =
        path.replaceAll(
            "/(cases|bodies|duties|refer|steps|meetings|reviews|history)/[^/]+", "/$1/x");
    return !path.matches(".*/(policy|people|ask-access|scrutiny|cases)")
        && seen.merge(kind, 1, Integer::sum) <= 1;
  }

  @Test
  void say_the_policy_in_plain_words_without_scripts_and_on_a_small_screen() {
    Page page = pageWithoutJavaScript();
    enter(page, 0);
    page.locator("nav a:has-text('Settings')").first().click();
    page.locator("main a[href$='/policy']").click();
    page.waitForURL("**/policy");
    page.locator(".app-policy-contents a").first().click();
    screenshot(page, "policy");
    page.locator("#policy-q").fill("quorum");
    page.locator("#policy-q").press("Enter");
    page.locator(".app-policy-list a").first().click();
    page.locator(".app-clause__rule:target").waitFor();
    Page narrow = narrowPage();
    enter(narrow, 1);
    narrow.navigate(narrow.url().replaceAll("/work.*", "/policy"));
    screenshot(narrow, "policy-narrow");
    Page wide = page();
    enter(wide, 2);
    wide.navigate(wide.url().replaceAll("/work.*", "/policy"));
    wide.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    screenshot(wide, "policy-print");
  }

  @Test
  void fit_a_small_screen() {
    Page page = narrowPage();
    enter(page, 0);
    for (String path : pages(page)) {
      page.navigate(path);
      Object over =
          page.evaluate(
              "document.documentElement.scrollWidth - document.documentElement.clientWidth");
      assertEquals(0, over, path);
    }
  }

  @Test
  void of_another_partnership_are_not_found() {
    Page page = page();
    page.navigate("/sign-in");
    String other = page.locator(DOORS + " h3").last().getAttribute("id").substring("p-".length());
    enter(page, 0);
    assertEquals(404, page.navigate("/p/" + other + "/cases").status());
    assertEquals(404, page.navigate("/p/no-such-place/cases").status());
    assertTrue(page.title().startsWith("Page not found"), page.title());
  }

  @Test
  void show_the_recurring_duties_of_a_body_and_record_one_as_done() {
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

  @Test
  void show_the_access_log_of_a_case_only_to_those_who_oversee_it() {
    Page page = page();
    BrowserUser unit = new BrowserUser(page, "dudley");
    unit.signInAs("Angela Dunn");
    unit.open("/cases");
    String aCase = page.locator("tbody th a").first().getAttribute("href");
    page.navigate(aCase + "/history");
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Access log")).click();
    unit.assertShows("Angela Dunn");
    unit.assertShows("Case history");
    assertAccessible(page);
    screenshot(page, "readings");
    Page narrow = narrowPage();
    new BrowserUser(narrow, "dudley").signInAs("Angela Dunn");
    assertEquals(200, narrow.navigate(aCase + "/readings").status());
    assertEquals(
        0,
        narrow.evaluate(
            "document.documentElement.scrollWidth - document.documentElement.clientWidth"));
    screenshot(narrow, "readings-narrow");
    unit.signInAs("Marie Lennox");
    page.navigate(aCase + "/history");
    assertEquals(0, page.locator("a:has-text('Access log')").count());
    assertEquals(404, page.navigate(aCase + "/readings").status());
  }

  @Nested
  class A_referral {
    @Test
    void without_scripts_says_what_is_missing_keeps_the_answers_and_begins_a_case() {
      Page page = pageWithoutJavaScript();
      BrowserUser user = new BrowserUser(page, "mk-together");
      user.signInAs("Grace Adeyemi");
      user.open("/refer/child-rapid-review");
      user.answer("agency", "");
      user.press("Continue");
      user.assertShows("There is a problem");
      assertTrue(page.title().startsWith("Error: "), page.title());
      assertFalse(page.locator(".govuk-error-summary li").all().isEmpty());
      screenshot(page, "referral");
      ReferralDriver.answeringAll(
              user,
              Map.of("agency", "tvp", "fact-abuse", "suspected", "fact-seriously-harmed", "yes"))
          .send();
      page.waitForURL("**?done=referred*");
      assertTrue(page.content().contains("The review has started"));
      screenshot(page, "case");
    }
  }

  @Test
  void of_a_meeting_change_with_who_is_there() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    String aCase =
        v.refers(
            "child-rapid-review",
            "dudley-council",
            BrowserUser.weekdaysAgo(10),
            Map.of(
                "child-name", "Child Maple",
                "council-aware", BrowserUser.weekdaysAgo(11).toString(),
                "abuse", "suspected",
                "died", "no",
                "seriously-harmed", "yes",
                "looked-after", "no"));
    v.doesManually(aCase, "scoping-sent", BrowserUser.weekdaysAgo(9));
    page.navigate(v.schedulesMeeting(aCase, "rapid-review"));
    screenshot(page, "meeting-before");
    page.locator("select[name^=where-]").first().selectOption("room");
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Save attendance")).click();
    page.waitForURL("**?done=attendance");
    assertTrue(page.locator(".app-quorum--short").count() > 0, page.content());
    assertAccessible(page);
    screenshot(page, "meeting");
  }
}
