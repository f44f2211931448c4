package org.candour.deploy.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.SoftAssertions;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes the pictures of the help and the README on an untouched demo. They are written to {@code
 * target/pictures}, under their paths in the project, for {@code deploy/pictures} to copy.
 */
@Tag("long")
@DisplayName("The manual's pictures")
class ManualPicturesIT extends BrowserTest {
  private static final Path TOP = Path.of("..");
  private static final Path OUTPUT = Path.of("target/pictures");
  private static final String HELP = "web/src/main/resources/static/help/";
  private static final String README = ".github/";
  private static final int DESKTOP = 1280;
  private static final int PHONE = 375;

  private final List<String> taken = new ArrayList<>();
  private final SoftAssertions softly = new SoftAssertions();
  private Page page;

  @Test
  void can_all_be_taken_from_the_demo() throws IOException {
    try (MailingDemo demo = MailingDemo.start("pictures")) {
      page = pageOf(demo.service().baseUrl());
      BrowserUser manager = signedIn(page, "mk-together", "Grace Adeyemi");
      ofThePartnership(manager);
      ofACase(manager);

      ofARefusal();
      ofAReport();
      ofOtherRoles();
    }
    softly.assertThat(taken).containsAll(picturesIn(HELP)).containsAll(picturesIn(README));
    softly.assertAll();
  }

  private void ofThePartnership(BrowserUser manager) {
    manager.open("/work");
    take(HELP + "manager-home", "This week", DESKTOP, 900);
    manager.open("/overview");
    take(HELP + "late-work", "overdue", DESKTOP, 900);
    manager.open("/actions");
    take(HELP + "actions", "Overdue", DESKTOP, 900);
    manager.open("/refer/child-rapid-review");
    take(HELP + "referral", "Section 1 of", DESKTOP, 900);
  }

  private void ofACase(BrowserUser manager) {
    manager.open("/cases");
    follow("Kayla Brennan");
    take(HELP + "case", "Working day", DESKTOP, 900);
    String aCase = page.url();
    page.navigate(aCase + "/returns");
    take(HELP + "returns", "Outstanding", DESKTOP, 900);
    page.navigate(aCase + "/family");
    take(HELP + "family", "Gillian Hurst", DESKTOP, 1000);
    page.navigate(aCase + "/meetings");
    followTo("/meetings/");
    Polling.until("the pack is built", () -> !page.reload().text().contains("not ready yet"));
    take(HELP + "meeting", "Agenda", DESKTOP, 1150);
  }

  private void ofARefusal() {
    page.navigate("/sign-in");
    page.locator(".cd-role:has-text('Not quorate') button").click();
    page.click("button[value=decide]");
    softly
        .assertThat(page.locator(".govuk-error-summary__list > li").allInnerTexts())
        .as("the reasons that the README's steps show")
        .singleElement(InstanceOfAssertFactories.STRING)
        .containsOnlyOnce("from the police");
    page.locator(".govuk-error-summary summary").first().click();

    page.evaluate("window.scrollTo(0, 0)");
    take(README + "refusal", "DU-C-01", DESKTOP, 900);
  }

  private void ofAReport() throws IOException {
    signedIn(page, "dudley", "Marie Lennox").open("/work");
    follow("Sign off the");
    take(HELP + "report-sign-off", "Sign off the report", DESKTOP, 900);
    String report = page.url();
    ofItsPaper(page.locator("a:text-is('Report (PDF)')").getAttribute("href"));

    BrowserUser author = signedIn(page, "dudley", "Angela Dunn");
    page.navigate(report);
    followTo("/report/sections/");
    author.press("Analysis");
    take(HELP + "report-section", "Save", DESKTOP, 1000);
  }

  private void ofOtherRoles() {
    signedIn(page, "mk-together", "Imran Qureshi").open("/scrutiny");
    take(HELP + "scrutiny", "Exceptions", DESKTOP, 950);
    BrowserUser school = signedIn(page, "kent", "Joanna Reeve");
    school.open("/work");
    school.press("Start");
    String aCase = page.url().replaceFirst("/declare.*", "");
    school.declares(aCase);
    page.navigate(aCase);
    take(HELP + "agency-request", "What we need", PHONE, 1050);
  }

  /** Shows a report's first three pages, side by side. */
  private void ofItsPaper(String url) throws IOException {
    List<BufferedImage> sheets = new ArrayList<>();
    try (PDDocument report = Loader.loadPDF(page.request().get(url).body())) {
      for (int index : List.of(0, 1, 2)) {
        sheets.add(new PDFRenderer(report).renderImageWithDPI(index, 72));
      }
    }
    Path file = fileFor(README + "report");
    Files.createDirectories(file.getParent());
    ImageIO.write(sideBySide(sheets), "png", file.toFile());
  }

  private static BufferedImage sideBySide(List<BufferedImage> sheets) {
    int gap = 12;
    int stride = sheets.get(0).getWidth() + gap;
    BufferedImage row =
        new BufferedImage(
            stride * sheets.size() + gap,
            sheets.get(0).getHeight() + 2 * gap,
            BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = row.createGraphics();
    graphics.setColor(Color.LIGHT_GRAY);
    graphics.fillRect(0, 0, row.getWidth(), row.getHeight());
    for (int i = 0; i < sheets.size(); i++) {
      graphics.drawImage(sheets.get(i), gap + i * stride, gap, null);
    }
    graphics.dispose();
    return row;
  }

  private void follow(String link) {
    page.navigate(
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link))
            .first()
            .getAttribute("href"));
  }

  private void followTo(String partOfUrl) {
    page.navigate(page.locator("main a[href*='" + partOfUrl + "']").first().getAttribute("href"));
  }

  /** The expected text keeps an error page or a declaration out of the manual. */
  private void take(String picture, String expected, int width, int height) {
    page.waitForLoadState();
    page.setViewportSize(width, height);
    page.mouse().move(0, 0);
    page.screenshot(new Page.ScreenshotOptions().setPath(fileFor(picture)));
    softly.assertThat(page.innerText("main")).as(picture).contains(expected);
  }

  private Path fileFor(String picture) {
    taken.add(picture + ".png");
    return OUTPUT.resolve(picture + ".png");
  }

  private static List<String> picturesIn(String directory) throws IOException {
    try (Stream<Path> files = Files.list(TOP.resolve(directory))) {
      return files
          .map(file -> directory + file.getFileName())
          .filter(name -> name.endsWith(".png"))
          .toList();
    }
  }
}
