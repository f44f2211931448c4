package org.candour.deploy.mail;

import jakarta.mail.Session;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import javax.net.ssl.SSLSocketFactory;

/**
 * The SMTP server settings.
 *
 * @param encryption {@code starttls}, {@code tls} (implicit TLS) or {@code none}
 * @param from the sender address, which also receives bounces
 * @param service the public URL of this service
 * @param timeout the timeout for each connect, read and write
 */
public record SmtpServerConfig(
    String host,
    int port,
    String encryption,
    Optional<Login> login,
    String from,
    URI service,
    Duration timeout) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * SMTP credentials.
   *
   * @param tokens the source of OAuth access tokens, which then replace the password
   */
  public record Login(String user, String password, Optional<OAuthTokenSource> tokens) {
    /** Creates a login with a password. */
    public Login(String user, String password) {
      this(user, password, Optional.empty());
    }

    @Override
    public String toString() {
      return user;
    }
  }

  private static Login login(String user, Function<String, Optional<String>> settings) {
    Function<String, String> oauth =
        name -> settings.apply("candour.mail.oauth." + name).orElseThrow();
    if (settings.apply("candour.mail.oauth.url").isEmpty()) {
      return new Login(user, settings.apply("candour.mail.password").orElseThrow());
    }
    return new Login(
        user,
        "",
        Optional.of(
            new OAuthTokenSource(
                URI.create(oauth.apply("url")),
                oauth.apply("client"),
                oauth.apply("secret"),
                oauth.apply("scope"),
                TIMEOUT)));
  }

  /** Reads the validated settings, or returns empty if no mail server is configured. */
  static Optional<SmtpServerConfig> of(Function<String, Optional<String>> settings) {
    Function<String, String> required = name -> settings.apply(name).orElseThrow();
    return settings
        .apply("candour.mail.host")
        .map(
            host ->
                new SmtpServerConfig(
                    host,
                    Integer.parseInt(required.apply("candour.mail.port")),
                    required.apply("candour.mail.encryption"),
                    settings.apply("candour.mail.user").map(user -> login(user, settings)),
                    required.apply("candour.mail.from"),
                    URI.create(required.apply("candour.address.public")),
                    TIMEOUT));
  }

  /**
   * Creates a Jakarta Mail session with timeouts, so that an unresponsive server cannot block the
   * job for ever.
   */
  Session session(Optional<SSLSocketFactory> trusting) {
    String timeoutMillis = Long.toString(timeout.toMillis());
    Properties properties = new Properties();
    properties.setProperty("mail.transport.protocol", "smtp");
    properties.setProperty("mail.smtp.host", host);
    properties.setProperty("mail.smtp.port", Integer.toString(port));
    properties.setProperty("mail.smtp.from", from);
    properties.setProperty("mail.smtp.auth", Boolean.toString(login.isPresent()));
    if (login.flatMap(Login::tokens).isPresent()) {
      properties.setProperty("mail.smtp.auth.mechanisms", "XOAUTH2");
    }
    properties.setProperty("mail.smtp.connectiontimeout", timeoutMillis);
    properties.setProperty("mail.smtp.timeout", timeoutMillis);
    properties.setProperty("mail.smtp.writetimeout", timeoutMillis);
    properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(encryption.equals("tls")));
    // STARTTLS must also be required, or a server without it would get plaintext
    properties.setProperty(
        "mail.smtp.starttls.enable", Boolean.toString(encryption.equals("starttls")));
    properties.setProperty(
        "mail.smtp.starttls.required", Boolean.toString(encryption.equals("starttls")));
    properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
    trusting.ifPresent(factory -> properties.put("mail.smtp.ssl.socketFactory", factory));
    return Session.getInstance(properties);
  }
}
