package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A demo that sends its email to a mail server of its own. */
public record MailingDemo(RunningService service, GreenMail mailServer) implements AutoCloseable {
  /** Starts it in the named data directory. Its emails link back to itself. */
  public static MailingDemo start(String name) {
    return start(name, Map.of(), JavaCommand.FAST_STARTUP);
  }

  /** Starts it with further environment settings, and with these JVM options. */
  public static MailingDemo start(
      String name, Map<String, String> environment, List<String> options) {
    Path home = SeededDemo.copy(name);
    GreenMail mailServer =
        new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    mailServer.start();
    Map<String, String> settings = new HashMap<>(environment);
    settings.putAll(TestClock.settings());
    return start(home, RunningService.freePort(), mailServer, settings, options);
  }

  /** Stops the service, and starts it again at the same address with this offset to its clock. */
  public MailingDemo restart(Duration clockOffset) {
    service.close();
    return start(
        service.home(),
        service.baseUrl().getPort(),
        mailServer,
        TestClock.settings(clockOffset),
        JavaCommand.FAST_STARTUP);
  }

  private static MailingDemo start(
      Path home,
      int port,
      GreenMail mailServer,
      Map<String, String> environment,
      List<String> options) {
    Map<String, String> settings = new HashMap<>(environment);
    settings.put("CANDOUR_MAIL_HOST", "127.0.0.1");
    settings.put("CANDOUR_MAIL_PORT", Integer.toString(mailServer.getSmtp().getPort()));
    settings.put("CANDOUR_MAIL_ENCRYPTION", "none");
    settings.put("CANDOUR_MAIL_FROM", "candour@example.org");
    settings.put("CANDOUR_ADDRESS_PUBLIC", "http://127.0.0.1:" + port);
    return new MailingDemo(RunningService.start(home, port, settings, options), mailServer);
  }

  public List<MimeMessage> received() {
    return List.of(mailServer.getReceivedMessages());
  }

  /** Makes queued emails due now. They normally wait a few minutes, to be sent as a digest. */
  public void skipBatchingDelay() {
    String update =
        "update candour.outbox set put_at = put_at - interval 15 minute,"
            + " next_at = next_at - interval 15 minute where state = 'waiting'";
    assertThat(query(update)).isEmpty();
  }

  /** Returns when the queued emails have been sent. */
  public void sendWaitingMail() {
    skipBatchingDelay();
    LocalDateTime now =
        LocalDateTime.ofInstant(TestClock.now().truncatedTo(ChronoUnit.SECONDS), ZoneOffset.UTC);
    String due =
        "select count(*) from candour.outbox where state = 'waiting' and next_at < '" + now + "'";
    Polling.until("the emails are sent", () -> query(due), "0"::equals);
  }

  private String query(String statement) {
    return new DatabaseClient(service.home()).query(statement);
  }

  @Override
  public void close() {
    service.close();
    mailServer.stop();
  }
}
