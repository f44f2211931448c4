package org.candour.deploy.stories;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.deploy.browser.BrowserTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Told once, and gone through twice: in browsers that run no scripts, and in those that do. */
abstract class Story extends BrowserTest {
  private final Jobs jobs = new Jobs();
  private boolean scripts;

  /** All of it, from sign-in to the end. */
  abstract void story() throws Exception;

  @Test
  void without_scripts() throws Exception {
    story();
    System.out.println(jobs);
  }

  @Test
  @Tag("long")
  void with_scripts_and_without_barriers() throws Exception {
    scripts = true;
    story();
  }

  /** What is done from now on is counted for this job. */
  void job(String name) {
    jobs.begin(name);
  }

  /** Somebody sits down at a browser of their own and signs in. */
  Colleague signsIn(String name) {
    Colleague colleague = comes(ServiceWithMail.PARTNERSHIP);
    colleague.signsIn(name);
    return colleague;
  }

  /** Somebody sits down at a browser of their own. */
  Colleague comes(String partnership) {
    Page page = pageOf(ServiceWithMail.get(scripts).address(), scripts);
    return new Colleague(page, partnership, scripts, jobs);
  }

  /** The newest mail to somebody that has all of these words in it. */
  Letter mailTo(String person, String... words) throws Exception {
    return ServiceWithMail.get(scripts).to(person, words);
  }

  /** An address without the part that says where the service is. */
  static String path(String address) {
    return URI.create(address).getPath();
  }

  /** What a PDF says to a program that did not write it. */
  static String read(byte[] pdf) throws IOException {
    try (PDDocument all = Loader.loadPDF(pdf)) {
      return new PDFTextStripper().getText(all);
    }
  }
}
