package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A scrutineer on the pages")
@Tag("long")
class ScrutinyIT extends BrowserTest {
  private static final String CASES = "tbody th a";

  private void checkPage(Page page, String name, boolean narrow) {
    assertAccessible(page);
    if (narrow) {
      assertEquals(
          0,
          page.evaluate(
              "document.documentElement.scrollWidth - document.documentElement.clientWidth"),
          page.url());
    }
    screenshot(page, "scrutiny-" + name + (narrow ? "-narrow" : ""));
  }

  @Test
  void compares_and_looks_at_reviews_and_notes() {
    browse(page(), false);
  }

  @Test
  void and_on_a_small_screen_too() {
    browse(narrowPage(), true);
  }

  private void browse(Page page, boolean narrow) {
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Imran Qureshi");
    assertEquals(200, page.navigate("/scrutiny").status());
    v.assertShows("Download this comparison");
    checkPage(page, "compare", narrow);
    for (String name : List.of("home", "concerns", "audits", "recommendations", "diary")) {
      assertEquals(200, page.navigate("/scrutiny/" + name).status());
      checkPage(page, name, narrow);
    }
    v.open("/scrutiny");
    checkPage(page, "reviews", narrow);
    page.locator("nav a:has-text('Deadlines missed')").click();
    checkPage(page, "reviews-late", narrow);
    v.open("/scrutiny");
    String aCase = page.locator(CASES).first().getAttribute("href");
    assertEquals(200, page.navigate(aCase + "/scrutiny").status());
    v.assertShows("Add a note");
    checkPage(page, "notes", narrow);
    v.press("Record the note");
    assertTrue(page.title().startsWith("Error: "), page.title());
    v.assertShows("Select the type of note");
    checkPage(page, "notes-errors", narrow);
    v.answer("note", "challenge");
    v.answer("text", "Why was housing not asked?");
    v.press("Record the note");
    v.assertShows("Awaiting the partnership’s response.");
    checkPage(page, "notes-challenge", narrow);
    v.signInAs("Grace Adeyemi");
    page.navigate(aCase + "/scrutiny");
    v.assertShows("Partnership’s response");
    checkPage(page, "notes-to-answer", narrow);
  }

  @Test
  void draws_an_immutable_sample_that_the_business_unit_sees() {
    drawsASample(page(), false);
  }

  @Test
  void draws_one_on_a_small_screen_too() {
    drawsASample(narrowPage(), true);
  }

  private void drawsASample(Page page, boolean narrow) {
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Imran Qureshi");
    v.open("/scrutiny");
    page.locator("nav a:has-text('Audit samples')").click();
    v.assertShows("Choose a sample");
    assertTrue(page.locator("#seed").inputValue().matches("[0-9]{8}"));
    checkPage(page, "samples", narrow);
    v.answer("size", "0");
    v.answer("seed", "Ann Carter");
    v.press("Choose the sample");
    assertTrue(page.title().startsWith("Error: "), page.title());
    v.assertShows("The number of cases must be a whole number from 1 to 50");
    assertEquals("Ann Carter", page.locator("#seed").inputValue());
    checkPage(page, "samples-errors", narrow);
    v.answer("size", "2");
    v.answer("seed", "48213377");
    page.locator("[name='from-year']").fill("2020");
    v.press("Choose the sample");
    v.assertShows("The sample has been chosen and recorded.");
    v.assertShows("Sample of 2 cases");
    v.assertShows("gives the same 2 of");
    page.locator("summary:has-text('How to verify this sample')").click();
    checkPage(page, "sample", narrow);
    String sample = page.url().replaceAll("\\?.*", "");
    List<String> drawn = page.locator(CASES).allInnerTexts();
    assertEquals(2, drawn.size());
    page.locator("tbody td a").first().click();
    v.assertShows("Add a note");
    v.answer("note", "observation");
    v.answer("text", "Read in an audit.");
    v.press("Record the note");
    v.signInAs("Grace Adeyemi");
    v.open("/scrutiny/samples");
    assertFalse(page.locator("#seed").isVisible(), "the business unit draws none");
    checkPage(page, "samples-seen", narrow);
    assertEquals(200, page.navigate(sample).status());
    assertEquals(drawn, page.locator(CASES).allInnerTexts());
    assertNotEquals("No notes", page.locator("tbody td a").first().innerText().split(" in", -1)[0]);
    v.open("/people/history");
    v.assertShows("chosen for an audit");
    v.signInAs("Susan Bright");
    assertEquals(404, page.navigate(sample).status());
    assertEquals(404, page.navigate("/p/mk-together/scrutiny/samples").status());
  }

  @Test
  void is_told_what_has_changed_and_shown_no_other_sample() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "kent");
    v.signInAs("Imran Qureshi");
    v.open("/scrutiny/samples");
    v.answer("size", "50");
    page.locator("[name='from-year']").fill("2020");
    v.press("Choose the sample");
    v.assertShows("which is more than were available");
    String sample = page.url().replaceAll("\\?.*", "");
    List<String> drawn = page.locator(CASES).allInnerTexts();
    page.navigate(page.locator(CASES).first().getAttribute("href") + "/conflict");
    v.press("Declare the conflict and withdraw");
    assertEquals(200, page.navigate(sample).status());
    v.assertShows("Not available to you");
    v.assertShows("they could reveal a case that you cannot see");
    assertEquals(drawn.subList(1, drawn.size()), page.locator(CASES).allInnerTexts());
    screenshot(page, "scrutiny-sample-changed");
  }
}
