package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.icegreen.greenmail.util.GreenMailUtil;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Covers the flow from an email address to a working user, on a service with a mail server. */
@Tag("long")
@DisplayName("A new colleague")
class InvitationIT extends BrowserTest {
  private static MailingDemo demo;

  @BeforeAll
  static void start() {
    demo = MailingDemo.start("invited-home");
  }

  @AfterAll
  static void stop() {
    demo.close();
  }

  /** Waits for this many emails to the address and returns the link in the newest. */
  private static String link(String address, int number) throws Exception {
    List<MimeMessage> received =
        Polling.until(
            "the invitation arrives", () -> emailsTo(address), all -> all.size() >= number);
    return linkIn(received.get(number - 1));
  }

  private static List<MimeMessage> emailsTo(String address) throws Exception {
    List<MimeMessage> received = new ArrayList<>();
    for (MimeMessage mail : demo.received()) {
      if (GreenMailUtil.getAddressList(mail.getAllRecipients()).endsWith("<" + address + ">")) {
        received.add(mail);
      }
    }
    return received;
  }

  private static String linkIn(MimeMessage mail) throws Exception {
    // The police owe a return in the demo, so the invitation is that request.
    assertTrue(mail.getSubject().startsWith("Action needed by "), mail.getSubject());
    String text = ((MimeMultipart) mail.getContent()).getBodyPart(0).getContent().toString();
    assertTrue(text.startsWith("Dear Jo") && text.contains("Grace"), text);
    Matcher link = Pattern.compile("http://\\S+/join/\\S+").matcher(text);
    assertTrue(link.find(), text);
    return link.group();
  }

  private void signsIn(Page page, String name) {
    page.locator("main a:has-text('Sign in')").click();
    page.locator("button:has-text('" + name + "')").first().click();
  }

  @Test
  void is_invited_by_mail_signs_in_by_the_link_and_works() throws Exception {
    Page graces = pageOf(demo.service().baseUrl());
    BrowserUser grace = new BrowserUser(graces, "mk-together");
    grace.signInAs("Grace Adeyemi");
    grace.open("/people/invite");
    assertAccessible(graces);
    screenshot(graces, "invite");
    grace.answer("address", "jo.hartley@example.org");
    grace.answer("name", "Jo Hartley");
    grace.answer("what", "Detective Inspector, Thames Valley Police");
    grace.press("Continue");
    grace.assertShows("Check the invitation");
    assertAccessible(graces);
    grace.press("Send invitation");
    grace.assertShows("We are emailing the invitation");
    grace.assertShows("Jo Hartley");
    grace.assertShows("not yet accepted");
    assertAccessible(graces);
    screenshot(graces, "invited");
    String first = link("jo.hartley@example.org", 1);
    graces.locator("button:has-text('Send again to Jo Hartley')").click();
    String link = link("jo.hartley@example.org", 2);

    Page jos = pageOf(demo.service().baseUrl());
    BrowserUser jo = new BrowserUser(jos, "mk-together");
    assertEquals(410, jos.navigate(first).status());
    jo.assertShows("This link has been replaced");
    jos.navigate(link);
    jo.assertShows("This link is for Jo Hartley.");
    assertAccessible(jos);
    screenshot(jos, "join");
    signsIn(jos, "Jo Hartley");
    jo.press("I am Jo Hartley");
    jo.assertShows("Your account is ready");
    jo.assertShows("Send your agency");
    assertAccessible(jos);
    screenshot(jos, "joined");
    jo.open("/work");
    jos.navigate(link);
    assertTrue(jos.url().endsWith("/p/mk-together/work"), jos.url());

    Page another = pageOf(demo.service().baseUrl());
    another.navigate(link);
    signsIn(another, "Fiona Grant");
    new BrowserUser(another, "").assertShows("can only be used once");
    assertEquals(404, another.navigate("/p/mk-together/work").status());
    grace.open("/people");
    grace.assertShows("Another account tried to use the invitation link of Jo Hartley");
    assertAccessible(graces);
    screenshot(graces, "tried");
    grace.open("/refusals");
    grace.assertShows("Accept an invitation");
    Locator row = graces.locator("tr:has-text('Accept an invitation')");
    assertTrue(row.first().innerText().contains("A user with no role in this partnership"));
  }
}
