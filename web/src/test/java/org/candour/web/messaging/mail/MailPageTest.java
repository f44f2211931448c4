package org.candour.web.messaging.mail;

import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.MailCommand;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.MailView;
import org.candour.application.messaging.mail.MailView.About;
import org.candour.application.messaging.mail.MailView.NotSent;
import org.candour.application.messaging.mail.MailView.Unreached;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page about mail")
class MailPageTest {
  private static final CasePageFixture SCENES = CasePageFixture.any();
  private static final PersonId ANN = new PersonId("ann/1");

  private static NotSent notSent(MailFailure failure) {
    return new NotSent(
        "01kexwjwmvj7kbtrws5kzrqfh0",
        ANN,
        "Ann <b> Carter",
        List.of(
            new About("This is overdue", Optional.of("NS-2026-0001")),
            new About("A meeting: Review Panel", Optional.empty())),
        failure,
        CasePageFixture.NOW,
        Optional.of(CasePageFixture.NOW.plusSeconds(60)).filter(next -> !failure.permanent()));
  }

  private static String html(MailView view, boolean sends) {
    return rendered(
        "mail/mail.vm", MailPage.of(view, SCENES.caller(), sends ? "candour@example.org" : ""));
  }

  @Test
  void lists_undelivered_mail_with_recipient_and_reason() {
    String html =
        html(
            new MailView(
                Optional.of("me@example.org"),
                true,
                true,
                List.of(notSent(MailFailure.REFUSED), notSent(MailFailure.AWAY)),
                List.of(new Unreached(ANN, "Ann"))),
            true);
    assertTrue(html.contains("Ann &lt;b&gt; Carter"), html);
    assertTrue(html.contains("The address may be wrong"), html);
    assertEquals(2, html.split("Send again", -1).length, "what is tried by itself has no button");
    assertTrue(html.contains("Next attempt: 16 March 2026 at 10:01am"), html);
    assertTrue(html.contains("/cases/NS-2026-0001"), html);
    assertFalse(html.contains("Email is not set up here"), html);
    assertTrue(html.contains("go back to candour@example.org"), "what comes back later");
  }

  @Test
  void shows_when_mail_is_off_or_no_recipient_has_an_address() {
    String html = html(new MailView(Optional.empty(), false, false, List.of(), List.of()), false);
    assertTrue(html.contains("Email is not set up here"), html);
    assertTrue(html.contains("We do not have your work email address"), html);
    assertFalse(html.contains("Undelivered emails"), html);
  }

  private static Optional<MailCommand> sent(String name, String value) {
    FormData data = TestPageRenderer.formData(name, value);
    return MailController.DAILY.error(data).isPresent()
        ? Optional.empty()
        : Optional.of(MailController.command(data));
  }

  @Test
  void accepts_only_the_actions_it_offers() {
    assertEquals(Optional.of(new MailCommand.SetEmailPreference(true)), sent("how", "daily"));
    assertEquals(Optional.of(new MailCommand.SetEmailPreference(false)), sent("how", "each"));
    assertEquals(Optional.empty(), sent("how", "never"));
    assertEquals(Optional.of(new MailCommand.RetryEmail("m")), sent("mail", "m"));
  }
}
