package org.candour.deploy.stories;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.deploy.browser.BrowserTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The base class of end-to-end user stories. */
@Tag("story")
@Tag("long")
abstract class AbstractUserStory extends BrowserTest {

  private final List<Page> pages = new ArrayList<>();

  /** Runs the whole story, from sign-in to the end. */
  abstract void story() throws Exception;

  /** A time-out names only what was missing, so a failure also prints what each user could see. */
  @Test
  void is_completed_without_accessibility_violations() throws Exception {
    try {
      story();
    } catch (RuntimeException | AssertionError failure) {
      pages.forEach(page -> System.out.println(page.url() + "\n" + page.innerText("body")));
      throw failure;
    }
  }

  /** Opens a new browser and signs in as this user. */
  StoryUser signsIn(String name) {
    StoryUser colleague = openBrowser(ServiceWithMail.PARTNERSHIP);
    colleague.signsIn(name);
    return colleague;
  }

  /** Opens a new browser without signing in. */
  StoryUser openBrowser(String partnership) {
    Page page = pageOf(ServiceWithMail.get().address());
    pages.add(page);
    return new StoryUser(page, partnership);
  }

  /** Sends the emails left by the demo and by earlier stories. */
  void sendWaitingMail() {
    ServiceWithMail.get().sendWaitingMail();
  }

  /** Returns the newest email to this person that contains all these words. */
  ReceivedEmail mailTo(String person, String... words) {
    return ServiceWithMail.get().to(person, words);
  }

  /** Strips the service's base URL from a URL. */
  static String path(String url) {
    return URI.create(url).getPath();
  }

  /** Extracts the text of a PDF with an independent reader. */
  static String read(byte[] pdf) throws IOException {
    try (PDDocument all = Loader.loadPDF(pdf)) {
      return new PDFTextStripper().getText(all);
    }
  }
}
