package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("On one page a review already under way")
@Tag("long")
class ReviewUnderWayIT extends BrowserTest {
  @Test
  void is_checked_worked_out_and_added_and_its_reviewer_is_invited() {
    Page page = page();
    BrowserUser user = signedIn(page, "kent", "Diane Whitlock");
    user.open("/under-way/practice-review");
    user.answer("fact-child-name", "Kieran Maddox");
    user.answer("fact-panel-notified", "no");
    user.press("Add another person");
    user.answer("other-0-name", "Kayla Maddox");
    user.answer("agency", "county-council");
    user.answer("received", daysAgo(60));
    user.answer("step-decision", daysAgo(61));
    page.locator("#outcome-step-decision").selectOption(new SelectOption().setIndex(1));
    user.press("Work out the deadlines");
    user.assertShows("cannot be before the referral");
    assertEquals("Kayla Maddox", page.locator("#other-0-name").inputValue());
    assertAccessible(page);

    user.answer("step-decision", daysAgo(50));
    page.locator("#step-decision").press("Enter");
    user.answer("step-reviewer-commissioned", daysAgo(30));
    user.answer("answer-step-reviewer-commissioned_appointee-name", "Stella Okoro");
    user.press("Add this review");
    user.assertShows("the review has not been added yet");
    assertAccessible(page);
    user.press("Add this review");
    user.assertShows("Review added");
    String caseUrl = page.url().replace("/added", "");

    page.locator("a:has-text('Invite the reviewer')").click();
    user.answer("candidate-email", "stella.okoro@example.org");
    page.locator("#candidate-email").press("Enter");
    user.assertShows("The reviewer has been appointed");
    page.navigate(caseUrl);
    user.assertShows("Done outside Candour");
  }

  private static String daysAgo(int days) {
    return BrowserUser.weekdaysAgo(days).format(DateTimeFormatter.ofPattern("d/M/uuuu", Locale.UK));
  }
}
