package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.candour.deploy.launch.TestClock;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Lists, letters and private notes, on the pages")
@Tag("long")
class ListsIT extends BrowserTest {

  private static String refers(BrowserUser v, String name) {
    return v.refers(
        "adult-rapid-review",
        "cnwl",
        BrowserUser.weekdaysAgo(6),
        Map.of(
            "subject", "adult",
            "subject-name", name,
            "abuse", "suspected",
            "died", "no",
            "seriously-harmed", "yes",
            "place", "our-area",
            "care-needs", "yes",
            "worked-together", "yes"));
  }

  /** Downloads the page's spreadsheet and reads it with an independent library. */
  private static List<List<String>> download(Page page, int sheet) throws IOException {
    Download download =
        page.waitForDownload(() -> page.getByText("Download as a spreadsheet").first().click());
    assertTrue(download.suggestedFilename().endsWith(".xlsx"), download.suggestedFilename());
    try (InputStream file = download.createReadStream();
        ReadableWorkbook book = new ReadableWorkbook(file)) {
      return book.getSheet(sheet).orElseThrow().read().stream().map(ListsIT::cells).toList();
    }
  }

  private static List<String> cells(Row row) {
    return row.stream().filter(Objects::nonNull).map(cell -> cell.getText()).toList();
  }

  private static List<String> of(String reference, List<List<String>> rows) {
    return rows.stream().filter(row -> row.contains(reference)).findFirst().orElseThrow();
  }

  private static LocalDate today() {
    return TestClock.today();
  }

  @Test
  void each_list_downloads_as_a_spreadsheet_with_the_current_filter() throws IOException {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = refers(v, "Quentin Larch");
    String reference = aCase.substring(aCase.lastIndexOf('/') + 1);

    v.open("/cases");
    assertAccessible(page);
    List<List<String>> cases = download(page, 0);
    assertEquals("Initials", cases.get(0).get(1));
    assertEquals("QL", of(reference, cases).get(1));
    page.locator("main #text").fill("quentin larch");
    page.locator("main .app-search__row button").click();
    page.getByText("Show all cases").waitFor();
    assertEquals(2, download(page, 0).size());
    assertFalse(page.content().contains("spreadsheets/cases?text=quentin"));

    v.open("/work?whose=all&due=all");
    assertAccessible(page);
    assertTrue(download(page, 0).stream().anyMatch(row -> row.contains(reference)));

    page.navigate(aCase + "/actions/add");
    page.locator("#what-1").fill("=1+1 is no sum.");
    page.locator("#measure-1").fill("Every ward has done it.");
    page.locator("#owner-1").selectOption("mkuh");
    v.date("by-1", today().plusDays(30));
    v.press("Save");
    v.open("/actions?which=open&text=no+sum");
    assertEquals("=1+1 is no sum.", of(reference, download(page, 0)).get(4));

    v.open("/scrutiny");
    assertAccessible(page);
    assertTrue(download(page, 0).size() > 5);
    assertTrue(download(page, 1).stream().anyMatch(row -> row.contains(reference)));
  }

  @Test
  void a_letter_downloads_as_a_word_document_filled_in_from_the_case() throws IOException {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = refers(v, "Ottilie Yew");
    page.navigate(aCase + "/documents");
    assertAccessible(page);
    screenshot(page, "letters");
    Download download =
        page.waitForDownload(() -> page.getByText("Word: Reply to the referral").first().click());
    try (InputStream file = download.createReadStream();
        XWPFDocument letter = new XWPFDocument(file);
        XWPFWordExtractor text = new XWPFWordExtractor(letter)) {
      String message = text.getText();
      assertTrue(message.contains(aCase.substring(aCase.lastIndexOf('/') + 1)), message);
      assertTrue(message.contains("(OY)"), message);
      assertFalse(message.contains("TO FILL IN"), message);
      assertFalse(message.contains("Ottilie"), message);
    }
  }

  @Test
  void a_private_task_appears_only_on_its_authors_work_list() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    v.signInAs("Grace Adeyemi");
    String aCase = refers(v, "Wilma Rowan");
    page.navigate(aCase + "/notes");
    page.locator("#text").fill("Ring the ward about the lead.");
    v.date("by", today().plusDays(2));
    assertAccessible(page);
    v.press("Save private note");
    v.assertShows("Only you can see it");
    assertAccessible(page);
    screenshot(page, "own-notes");
    assertTrue(findsOwnTask(v, page, "Ring the ward about the lead."));
    assertAccessible(page);

    v.signInAs("Imran Qureshi");
    page.navigate(aCase + "/notes");
    assertFalse(page.content().contains("Ring the ward"));

    v.signInAs("Grace Adeyemi");
    page.navigate(aCase + "/notes");
    v.press("Mark as completed");
    assertFalse(findsOwnTask(v, page, "Ring the ward"));
  }

  /** Looks on every page, because the date and the other tests decide how many tasks come first. */
  private static boolean findsOwnTask(BrowserUser user, Page page, String task) {
    user.open("/work?whose=mine");
    Locator next = page.locator("main a[rel=next]");
    while (!page.locator("main").innerText().contains(task)) {
      if (next.count() == 0) {
        return false;
      }
      page.navigate((String) next.evaluate("link => link.href"));
    }
    return true;
  }
}
