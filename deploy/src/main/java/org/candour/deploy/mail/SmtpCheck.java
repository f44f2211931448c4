package org.candour.deploy.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.util.Map;
import java.util.Optional;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.deploy.check.CheckResult;

/** Connects and signs in to the mail server as the mail job does, for the {@code check} command. */
public final class SmtpCheck {
  private SmtpCheck() {}

  /**
   * Tries the server.
   *
   * @param settings the validated mail settings and the public URL
   * @param recipient an address to send a test email to. Without one, nothing is sent
   */
  public static CheckResult run(Map<String, String> settings, Optional<String> recipient) {
    SmtpServerConfig server =
        SmtpServerConfig.of(name -> Optional.ofNullable(settings.get(name))).orElseThrow();
    String name = server.host() + ":" + server.port();
    try (SmtpConnection connection = SmtpConnection.connect(server, Optional.empty())) {
      // not "signed in": the client skips that step if the server does not offer it
      String signIn =
          server.login().map(login -> " It did not refuse the user " + login + ".").orElse("");
      String connected =
          "Connected to %s (encryption: %s).%s".formatted(name, server.encryption(), signIn);
      if (recipient.isPresent()) {
        return send(connection, recipient.get(), connected);
      }
      return CheckResult.ok(connected + " To try delivery, add --mail-to ADDRESS.");
    } catch (AuthenticationFailedException e) {
      // only the code, because the reply may quote what was sent
      String code = SmtpConnection.replyCode(e);
      return CheckResult.failure(
          "The sign-in to %s was refused%s. Check candour.mail.user and %s. Microsoft 365 also needs SMTP AUTH enabled for the mailbox."
              .formatted(
                  name,
                  code.isEmpty() ? "" : " (" + code + ")",
                  settings.containsKey("candour.mail.oauth.url")
                      ? "the candour.mail.oauth settings"
                      : "candour.mail.password"));
    } catch (MessagingException e) {
      return CheckResult.failure(
          "Cannot connect to " + name + (usesOAuth(server) ? " or its token service" : ""),
          e,
          "Check candour.mail.host, .port and .encryption. If its certificate is from a private CA,"
              + " add that to Java's trust store.");
    }
  }

  private static boolean usesOAuth(SmtpServerConfig server) {
    return server.login().flatMap(SmtpServerConfig.Login::tokens).isPresent();
  }

  private static CheckResult send(SmtpConnection connection, String recipient, String connected) {
    try {
      connection.sendTest(new InternetAddress(recipient, true));
      return CheckResult.ok(connected + " It accepted a test email for " + recipient + ".");
    } catch (AddressException e) {
      return CheckResult.failure(recipient + " is not an email address. Nothing was sent.");
    } catch (MessagingException e) {
      return CheckResult.failure(
          "The test email was not accepted",
          e,
          SmtpConnection.classify(e) == MailFailure.REFUSED
              ? "Check the address."
              : "Check that the server lets candour.mail.from send to other organisations.");
    }
  }
}
