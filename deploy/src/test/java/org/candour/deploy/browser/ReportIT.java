package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The report for the national Panel")
@Tag("long")
class ReportIT extends BrowserTest {

  private static String decidedCase(BrowserUser user) {
    user.signInAs("Marie Lennox");
    Map<String, String> facts =
        Map.of(
            "child-name",
            "Nia Alder",
            "born",
            "2019-05-14",
            "incident-on",
            BrowserUser.weekdaysAgo(12).toString(),
            "council-aware",
            BrowserUser.weekdaysAgo(11).toString(),
            "abuse",
            "suspected",
            "died",
            "no",
            "seriously-harmed",
            "yes",
            "looked-after",
            "no");
    String url =
        user.refers("child-rapid-review", "dudley-council", BrowserUser.weekdaysAgo(10), facts);
    user.signInAs("Angela Dunn");
    user.doesManually(url, "scoping-sent", BrowserUser.weekdaysAgo(9));
    String meeting = user.schedulesMeeting(url, "rapid-review");
    user.arrive(meeting, "marie-lennox", "jo-stanton", "neil-carver");
    user.decides(meeting, "none");
    user.answersTheRest();
    user.press("Record the decision");
    user.assertShows("The decision has been recorded");
    return url;
  }

  private static void follow(Page page, String link) {
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link))
        .or(page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(link)))
        .first()
        .click();
  }

  private static String download(Page page, String link) throws IOException {
    Download download = page.waitForDownload(() -> follow(page, link));
    try (InputStream file = download.createReadStream();
        XWPFDocument document = new XWPFDocument(file);
        XWPFWordExtractor text = new XWPFWordExtractor(document)) {
      return text.getText();
    }
  }

  @Test
  void is_edited_in_two_windows_signed_off_and_downloaded_on_the_letterhead() throws IOException {
    Page page = page();
    BrowserUser user = new BrowserUser(page, "dudley");
    String url = decidedCase(user);
    String report = url + "/reviews/review-1/report";

    user.open("/letterhead");
    page.locator("#telephone").fill("ring us");
    user.press("Save letterhead");
    user.assertShows("Enter a telephone number");
    assertAccessible(page);
    page.locator("#telephone").fill("01632 960 001");
    user.press("Save letterhead");
    user.assertShows("Letterhead saved");

    page.navigate(url);
    follow(page, "Prepare the rapid review report");
    user.assertShows("sections left");
    assertAccessible(page);
    follow(page, "daily life, voice and identity");
    Page other = page.context().newPage();
    other.navigate(report + "/sections/daily-life");
    other.locator("#text").fill("She loved nursery.");
    follow(other, "Save and continue");
    other.getByText("Section saved").waitFor();
    page.locator("#text").fill("She lived with her aunt.");
    user.press("Save and continue");
    user.assertShows("She loved nursery.");
    assertThat(page.locator("#text").inputValue()).isEqualTo("She lived with her aunt.");
    assertAccessible(page);
    user.press("Save and continue");
    page.navigate(report + "/sections/learning");
    page.getByLabel("Recommendation 1").fill("Ask about the aunt.");
    user.press("Add another recommendation");
    page.getByLabel("Recommendation 2").fill("Tell the nursery.");
    screenshot(page, "report-editor");
    user.press("Save and continue");
    page.navigate(report + "/sections/local-review");
    user.press("Change this text in the report");
    assertThat(page.getByLabel("Other text").inputValue()).contains("Reasons");
    page.navigate(report);
    for (int left = Integer.parseInt(page.textContent("#left").split(" ", 2)[0]);
        left > 0;
        left--) {
      page.locator("textarea[name^=report-answer-]")
          .all()
          .forEach(box -> box.fill("Written for the report."));
      user.press("Save and continue");
    }
    user.assertShows("No sections left");
    assertAccessible(page);
    screenshot(page, "report-finished");
    user.answer("chair", "jo-stanton");
    user.press("Send for sign-off");
    user.assertShows("Report sent for sign-off");

    user.signInAs("Jo Stanton");
    page.navigate(url + "/reviews/review-1/steps/template-to-panel/do");
    user.assertShows("has been sent to the chair for sign-off");
    user.assertShows("You cannot do this yet");
    user.assertShows("Report approved outside Candour");
    user.open("/work");
    follow(page, "Sign off the rapid review report");
    user.assertShows("Read and sign off this report");
    assertAccessible(page);
    user.press("Sign off the report");
    page.navigate(url + "/reviews/review-1/report");
    user.assertShows("Signed off by Jo Stanton");
    screenshot(page, "report-signed-off");

    assertThat(download(page, "Report (Word)"))
        .contains(
            "01632 960 001",
            "Nia Alder",
            "She lived with her aunt.",
            "Tell the nursery.",
            "11. Who decided")
        .doesNotContain("(Source:", "DRAFT", "TO FILL IN");
    assertThat(download(page, "Covering letter (Word)"))
        .contains("Mailbox.NationalReviewPanel@education.gov.uk", "Jo Stanton");

    user.signInAs("Angela Dunn");
    page.navigate(report);
    follow(page, "Record that the report was sent");
    user.assertShows("The report is recorded as sent");
  }
}
