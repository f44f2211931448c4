package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
  private static final String AUDITS = "tbody th a[href*=mk-together]";

  @Test
  void challenges_a_section_and_its_author_answers_in_the_editor() {
    Page page = page();
    BrowserUser user = signedIn(page, "mk-together", "Imran Qureshi");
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
    assertAccessible(page);
    user.answer("text", "Twelve young people spoke to us alone.");
    user.press("Send answer");
    user.assertShows("Enter your answer");
    page.getByLabel("Your answer").first().fill("Yes, and it now says so.");
    page.getByLabel("Your answer").last().fill("Twelve were.");
    user.press("Save and continue");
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
    BrowserUser user = signedIn(page, "mk-together", "Imran Qureshi");
    user.open("/scrutiny/audits");
    page.locator(AUDITS).first().click();
    page.getByText("Open your draft report").click();
    user.press("5. Conclusions");
    user.answer("text", "Decisions were sound.");
    user.press("6. Recommendations");
    page.locator("textarea[name=recommendations]").fill("Record reasons.\n\nAsk housing.");
    user.press("Save and continue");
    user.assertShows("Check these recommendations");
    user.assertShows("Cannot start yet");
    screenshot(page, "scrutiny-editor");
    user.press("Preview");
    user.assertShows("Decisions were sound.");
    user.assertShows("The report makes 2 recommendations.");
  }
}
