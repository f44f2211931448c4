package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.time.Month;
import java.util.List;
import org.candour.domain.time.ReportPeriod;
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
    v.assertShows("Your answer");
    checkPage(page, "notes-to-answer", narrow);
  }

  @Test
  void challenges_a_section_and_its_author_answers_in_the_editor() {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "mk-together");
    user.signInAs("Imran Qureshi");
    String report =
        "/reports/annual-safeguarding-report/"
            + ReportPeriod.containing(BrowserUser.weekdaysAgo(0), Month.APRIL, 12).previous().id();
    for (String about : List.of("review-1::voices", "")) {
      user.open(report + "?preview=true");
      page.getByText("Raise a challenge").click();
      user.answer("about", about);
      user.answer("text", "Was anyone asked alone?");
      user.press("Record the note");
    }

    user.signInAs("Leon Baptiste");
    user.open(report + "/sections/voices");
    user.assertShows("Challenge to answer");
    checkPage(page, "challenged-section", false);
    user.answer("text", "Twelve young people spoke to us alone.");
    user.press("Send answer");
    user.assertShows("Enter your answer");
    page.getByLabel("Your answer").first().fill("Yes, and it now says so.");
    page.getByLabel("Your answer").last().fill("Twelve were.");
    user.press("Send for approval");
    user.assertShows("Send your answer to the challenge, or delete it");
    user.press("Send answer");
    user.assertShows("Answer from Leon Baptiste");
    assertEquals("Twelve were.", page.getByLabel("Your answer").inputValue());
    user.press("Send answer");
    user.assertShows("Your answer to the challenge has been recorded");
    assertEquals("Twelve young people spoke to us alone.", page.locator("#text").inputValue());
  }

  @Test
  void writes_their_report_in_the_section_editor() {
    Page page = pageWithoutJavaScript();
    BrowserUser user = new BrowserUser(page, "mk-together");
    user.signInAs("Imran Qureshi");
    user.open("/scrutiny/audits");
    page.locator(CASES).first().click();
    page.getByText("Open your draft report").click();
    user.press("5. Conclusions");
    user.answer("text", "Decisions were sound.");
    user.press("6. Recommendations");
    page.locator("textarea[name=recommendations]").fill("Record reasons.\n\nAsk housing.");
    user.press("Save recommendations");
    user.assertShows("Check these recommendations");
    user.press("Submit the report");
    user.assertShows("Complete the others before you submit");
    screenshot(page, "scrutiny-editor");
    user.press("Preview");
    user.assertShows("Decisions were sound.");
    user.assertShows("The report makes 2 recommendations.");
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
    page.locator("main nav a:has-text('Audits')").click();
    page.getByText("Choose cases to read without a report").click();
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
    page.getByText("Choose cases to read without a report").click();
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
