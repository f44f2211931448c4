package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Corrections and additions on the pages:")
@Tag("long")
class CorrectionsIT extends BrowserTest {
  private static final Map<String, String> FACTS =
      Map.of(
          "child-name", "Child Rowan",
          "council-aware", BrowserUser.weekdaysAgo(4).toString(),
          "abuse", "suspected",
          "died", "no",
          "seriously-harmed", "yes",
          "looked-after", "no");

  private static String referred(BrowserUser v) {
    return v.refers("child-rapid-review", "dudley-council", BrowserUser.weekdaysAgo(3), FACTS);
  }

  /** Returns the correction link of the entry with this title. */
  private static Locator correct(Page page, String title) {
    return page.locator(".moj-timeline__item:has(h3:has-text('" + title + "')) + .app-policy")
        .locator("a:has-text('Correct this')")
        .first();
  }

  @Test
  void an_answer_is_replaced_after_a_preview() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Angela Dunn");
    String aCase = referred(v);
    page.navigate(aCase + "/history");
    correct(page, "Referred").click();
    v.press("Continue");
    v.assertShows("Select what to correct");
    v.answer("field", "safeguarding-lead");
    assertAccessible(page);
    screenshot(page, "correct-choose");
    v.press("Continue");
    assertEquals("Invented words.", page.locator("[name='value-safeguarding-lead']").inputValue());
    v.press("Continue");
    v.assertShows("different from the current one");
    v.answer("value-safeguarding-lead", "Head of year");
    assertAccessible(page);
    screenshot(page, "correct-value");
    v.press("Continue");
    v.assertShows("Check the correction");
    v.assertShows("Head of year");
    assertAccessible(page);
    screenshot(page, "correct-check");
    v.press("Record the correction");
    v.assertShows("The correction has been recorded");
    v.assertShows("“Which safeguarding lead agreed this referral?” was corrected");
    assertAccessible(page);
    screenshot(page, "history-corrected");
  }

  @Test
  void another_review_is_opened_in_a_case_and_what_is_known_is_not_asked_again() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    Map<String, String> facts =
        Map.of(
            "subject-name", "Family Alder",
            "abuse", "suspected",
            "died", "no",
            "seriously-harmed", "yes",
            "place", "our-area");
    String aCase = v.refers("child-rapid-review", "tvp", BrowserUser.weekdaysAgo(3), facts);
    page.navigate(aCase + "/facts");
    v.answer("fact-subject", "both");
    v.press("Save");
    page.waitForURL("**?done=facts");
    page.locator("a:has-text('Manage case')").click();
    page.locator("a:has-text('Open another review')").click();
    v.assertShows("Already opened in this case");
    assertAccessible(page);
    screenshot(page, "open-review-types");
    page.locator(".app-rows a[href$='/adult-rapid-review']").click();
    v.press("Continue");
    assertTrue(page.title().startsWith("Error: "), page.title());
    page.locator("#agency").selectOption("cnwl");
    v.press("Continue");
    assertEquals(0, page.locator("[name='fact-subject-name'], [name='fact-abuse']").count());
    assertAccessible(page);
    screenshot(page, "open-review-form");
    v.answer("fact-care-needs", "yes");
    v.answersTheRest();
    v.press("Continue");
    v.assertShows("Case details already recorded");
    v.assertShows("Family Alder");
    assertAccessible(page);
    screenshot(page, "open-review-check");
    v.press("Open the review");
    v.assertShows("The review has been added to this case");
    assertEquals(2, page.locator("li[id^='review-']").count());
    assertAccessible(page);
    screenshot(page, "case-two-reviews");
    assertEquals(aCase, page.url().replaceAll("\\?.*", ""));
  }
}
