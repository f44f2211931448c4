package org.candour.deploy.mail;

import jakarta.mail.Session;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.microprofile.config.Config;

/**
 * The SMTP server settings.
 *
 * @param encryption {@code starttls}, {@code tls} (implicit TLS) or {@code none}
 * @param from the sender address, which also receives bounces
 * @param service the public URL of this service
 * @param patience the timeout for each connect, read and write
 */
public record MailServer(
    String host,
    int port,
    String encryption,
    Optional<Login> login,
    String from,
    URI service,
    Duration patience) {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** SMTP credentials. */
  public record Login(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  /** Reads the settings, or returns empty if no mail server is configured. */
  static Optional<MailServer> of(Config config) {
    return config
        .getOptionalValue("candour.mail.host", String.class)
        .map(
            host ->
                new MailServer(
                    host,
                    config.getValue("candour.mail.port", Integer.class),
                    config.getValue("candour.mail.encryption", String.class),
                    config
                        .getOptionalValue("candour.mail.user", String.class)
                        .map(
                            user ->
                                new Login(
                                    user, config.getValue("candour.mail.password", String.class))),
                    config.getValue("candour.mail.from", String.class),
                    URI.create(config.getValue("candour.address.public", String.class)),
                    PATIENCE));
  }

  /**
   * Creates a Jakarta Mail session with timeouts, so that an unresponsive server cannot block the
   * job for ever.
   */
  Session session(Optional<SSLSocketFactory> trusting) {
    String patient = Long.toString(patience.toMillis());
    Properties p = new Properties();
    p.setProperty("mail.transport.protocol", "smtp");
    p.setProperty("mail.smtp.host", host);
    p.setProperty("mail.smtp.port", Integer.toString(port));
    p.setProperty("mail.smtp.from", from);
    p.setProperty("mail.smtp.auth", Boolean.toString(login.isPresent()));
    p.setProperty("mail.smtp.connectiontimeout", patient);
    p.setProperty("mail.smtp.timeout", patient);
    p.setProperty("mail.smtp.writetimeout", patient);
    p.setProperty("mail.smtp.ssl.enable", Boolean.toString(encryption.equals("tls")));
    // STARTTLS must also be required, or a server without it would get plaintext
    p.setProperty("mail.smtp.starttls.enable", Boolean.toString(encryption.equals("starttls")));
    p.setProperty("mail.smtp.starttls.required", Boolean.toString(encryption.equals("starttls")));
    p.setProperty("mail.smtp.ssl.checkserveridentity", "true");
    trusting.ifPresent(factory -> p.put("mail.smtp.ssl.socketFactory", factory));
    return Session.getInstance(p);
  }
}
