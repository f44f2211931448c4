package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Files of a case")
@Tag("long")
class FilesIT extends BrowserTest {
  private static final byte[] PDF = "%PDF-1.7 notes %%EOF".getBytes(StandardCharsets.US_ASCII);

  private static FilePayload file(String name, byte[] content) {
    return new FilePayload(name, "application/octet-stream", content);
  }

  private static String referred(BrowserUser v) {
    v.signInAs("Grace Adeyemi");
    return v.refersAdult("Adult Hazel", BrowserUser.weekdaysAgo(6));
  }

  private static void sends(BrowserUser v, FilePayload... files) {
    v.page().locator("#files").setInputFiles(files);
    v.press("Attach");
  }

  @Test
  void are_attached_several_at_once_and_come_back_under_their_names() throws IOException {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    String aCase = referred(v);
    page.navigate(aCase + "/files");
    assertAccessible(page);
    sends(
        v,
        file("تقرير المدرسة.pdf", PDF),
        file("Zoë.txt", "A note.".getBytes(StandardCharsets.UTF_8)));
    v.assertShows("Your files have been attached");
    v.assertShows("Zoë.txt");
    assertAccessible(page, "files");
    Download download =
        page.waitForDownload(() -> page.getByText("تقرير المدرسة.pdf").first().click());
    assertEquals("تقرير المدرسة.pdf", download.suggestedFilename());
    assertArrayEquals(PDF, Files.readAllBytes(download.path()));
    assertPacked(page, v, aCase);
    v.signInAs("Priya Nair");
    v.assertNotFound(aCase + "/files");
  }

  /** Makes a pack of the case with its referral and its files, one of which is damaged. */
  private void assertPacked(Page page, BrowserUser v, String aCase) throws IOException {
    page.navigate(aCase + "/documents");
    page.locator("main a[href$='/packs']").first().click();
    v.press("Create the pack");
    page.getByText("Download the PDF").waitFor();
    v.assertShows("It is damaged");
    assertAccessible(page, "pack");
    Download pack = page.waitForDownload(() -> page.getByText("Download the PDF").click());
    assertEquals(
        "%PDF", new String(Files.readAllBytes(pack.path()), 0, 4, StandardCharsets.ISO_8859_1));
  }

  @Test
  void that_together_exceed_the_limit_are_not_sent_and_the_form_is_kept(@TempDir Path folder)
      throws IOException {
    Path[] large = {
      folder.resolve("One.pdf"), folder.resolve("Two.pdf"), folder.resolve("Three.pdf")
    };
    for (Path file : large) {
      try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
        sparse.setLength(42L << 20);
      }
    }
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    page.navigate(referred(v) + "/files");
    page.locator("#to").selectOption(new SelectOption().setIndex(1));
    String to = page.locator("#to").inputValue();

    page.locator("#files").setInputFiles(large);
    page.locator("#attach").evaluate("form => form.requestSubmit()");

    assertEquals(
        "These files total 126 MB. Attach up to 100 MB at a time. Nothing was sent.",
        page.locator("#files").evaluate("field => field.validationMessage"));
    assertEquals(to, page.locator("#to").inputValue());
    sends(v, file("Small.pdf", PDF));
    v.assertShows("Your files have been attached");
  }

  @Test
  void that_are_sent_after_signing_out_are_named_so_that_they_are_chosen_again() {
    Page page = page();
    BrowserUser v = new BrowserUser(page, "mk-together");
    String aCase = referred(v);
    page.navigate(aCase + "/files");
    page.locator("#to").selectOption(new SelectOption().setIndex(1));
    String to = page.locator("#to").inputValue();
    Page other = page.context().newPage();
    other.navigate("/");
    other.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign out")).click();
    other.getByText("You have signed out").first().waitFor();
    sends(v, file("Zoë’s notes.pdf", PDF));
    v.assertShows("Your files were not uploaded");
    assertAccessible(page);
    v.signInAs("Grace Adeyemi");
    v.assertShows("Zoë’s notes.pdf");
    screenshot(page, "files-to-choose-again");
    page.locator("section:has-text('Zoë’s notes.pdf') a:has-text('Continue')").click();
    v.assertShows("Choose them again");
    assertEquals(to, page.locator("#to").inputValue());
    assertAccessible(page);
    sends(v, file("Zoë’s notes.pdf", PDF));
    v.assertShows("Your files have been attached");
  }

  @Test
  void are_attached_without_scripts_and_rejected_ones_are_named() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "mk-together");
    String aCase = referred(v);
    page.navigate(aCase + "/files");
    sends(v, file("Good.pdf", PDF), file("Empty.pdf", new byte[0]));
    v.assertShows("“Empty.pdf” is empty.");
    v.assertShows("These files were attached:");
    v.assertShows("Good.pdf");
    page.getByText("Attach a new version").first().click();
    sends(v, file("Better.pdf", PDF));
    v.assertShows("Your files have been attached");
    v.assertShows("Earlier versions");
    page.navigate(aCase + "/history");
    v.assertAnEntryShows("New version of a file");
  }
}
