package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Page;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Browsers do not resubmit a form on Back; they show their own error instead of the page. */
@DisplayName("A user who navigates back to a form's response")
@Tag("long")
class BackButtonIT extends BrowserTest {

  @Test
  void finds_it_again_without_scripts_while_nothing_was_done() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = signedIn(page, "stockport", "Fiona Grant");
    v.open("/cases");
    page.locator("#text").fill("Nobody of that name");
    page.locator("main button:has-text('Search')").click();
    v.assertShows("No cases that you can see match");
    assertFalse(page.url().contains("Nobody"), page.url());
    page.locator("main a:has-text('Show all cases')").click();
    page.goBack();
    v.assertShows("No cases that you can see match “Nobody of that name”");

    v.open("/calendar/close");
    v.date("from", monday());
    v.answer("name", "Staff training");
    v.press("Check the effect on deadlines");
    v.assertShows("Nothing has changed yet.");
    page.locator("nav a:has-text('Non-working days')").click();
    page.goBack();
    v.assertShows("Nothing has changed yet.");
    v.press("Change the details");
    assertEquals("Staff training", page.locator("#name").inputValue());
    v.press("Check the effect on deadlines");
    v.press("Confirm non-working days");
    v.assertShows("Upcoming non-working days");
    page.goBack();
    v.assertShows("You can check the effect on deadlines before you confirm.");
    assertEquals("", page.locator("#name").inputValue(), "it was done");
  }

  @Test
  void finds_what_they_had_written_where_it_was_refused() {
    Page page = page();
    BrowserUser v = signedIn(page, "stockport", "Fiona Grant");
    v.open("/meetings/call");
    page.locator("[name='starts-day']").fill("14");
    v.press("Book the meeting");
    v.assertShows("There is a problem");
    page.locator("nav[aria-label='Breadcrumb'] a:has-text('Meetings')").click();
    page.goBack();
    v.assertShows("We saved your answers.");
    assertEquals("14", page.locator("[name='starts-day']").inputValue());
  }

  /** Returns a Monday that no other test on the shared service closes. */
  private static LocalDate monday() {
    return TestClock.today()
        .plusDays(500)
        .with(TemporalAdjusters.next(DayOfWeek.MONDAY))
        .plusDays(1);
  }
}
