package org.candour.deploy.stories;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.microsoft.playwright.Page;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.browser.BrowserTest;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.ProcessScopedResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The base class of end-to-end user stories. */
@Tag("story")
@Tag("long")
abstract class AbstractUserStory extends BrowserTest {

  static final String MK = "mk-together";

  private static final ProcessScopedResource<MailingDemo> DEMO =
      new ProcessScopedResource<>(AbstractUserStory::startDemo);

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
    StoryUser colleague = openBrowser(MK);
    colleague.signsIn(name);
    return colleague;
  }

  /** Opens a new browser without signing in. */
  StoryUser openBrowser(String partnership) {
    Page page = pageOf(DEMO.get().service().baseUrl());
    pages.add(page);
    return new StoryUser(page, partnership);
  }

  /** Sends the emails left by the demo and by earlier stories. */
  void sendWaitingMail() {
    DEMO.get().sendWaitingMail();
  }

  /** Returns the newest email to this person that contains all these words. */
  ReceivedEmail mailTo(String person, String... words) {
    DEMO.get().skipBatchingDelay();
    String awaited = person + " has an email with " + List.of(words);
    return Polling.until(awaited, () -> newestTo(person, words), Optional::isPresent).orElseThrow();
  }

  private static Optional<ReceivedEmail> newestTo(String person, String... words)
      throws MessagingException, IOException {
    List<ReceivedEmail> found = new ArrayList<>();
    for (MimeMessage mail : DEMO.get().received()) {
      if (GreenMailUtil.getAddressList(mail.getAllRecipients()).contains(person + "@example.org")) {
        found.add(ReceivedEmail.of(mail));
      }
    }
    return found.stream().filter(email -> email.has(words)).reduce((earlier, later) -> later);
  }

  /** Starts a demo in which every user of MK Together has an email address. */
  private static MailingDemo startDemo() throws IOException, InterruptedException {
    MailingDemo demo = MailingDemo.start("stories-home");
    TestApiClient unit = DemoSignInClient.api(demo.service().baseUrl(), "grace-adeyemi");
    String people = "/partnerships/" + MK + "/people";
    String named =
        "{'do': 'name-person', 'person': '%1$s', 'name': '%2$s', 'address': '%1$s@example.org'}";
    for (JsonNode user : unit.get(people).expectStatus(200).body().path("people")) {
      if (!user.has("address")) {
        String entry = named.formatted(user.path("person").asText(), user.path("name").asText());
        unit.post(people + "/entries", entry).expectStatus(200);
      }
    }
    return demo;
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
