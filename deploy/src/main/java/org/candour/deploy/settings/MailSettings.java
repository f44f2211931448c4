package org.candour.deploy.settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the SMTP settings. No email is sent if no server is configured. */
public final class MailSettings {
  private static final String HOST = "candour.mail.host";
  private static final String PORT = "candour.mail.port";
  private static final String ENCRYPTION = "candour.mail.encryption";
  private static final String USER = "candour.mail.user";
  private static final String PASSWORD = "candour.mail.password";
  private static final String FILE = "candour.mail.password.file";
  private static final String FROM = "candour.mail.from";
  private static final String RATE = "candour.mail.rate";
  private static final String OAUTH_URL = "candour.mail.oauth.url";
  private static final String OAUTH_CLIENT = "candour.mail.oauth.client";
  private static final String OAUTH_SECRET = "candour.mail.oauth.secret";
  private static final String OAUTH_SCOPE = "candour.mail.oauth.scope";
  private static final int SUBMISSION = 587;
  private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1", "::1");

  private MailSettings() {}

  /**
   * Returns the complete application properties, which are empty if no mail server is configured.
   */
  public static Map<String, String> applicationProperties(LauncherSettings settings)
      throws StartupException {
    Optional<String> host = settings.find(HOST);
    if (host.isEmpty()) {
      return Map.of();
    }
    settings.require("candour.address.public", HOST); // emails link to the relevant page
    Map<String, String> all = new HashMap<>();
    all.put(HOST, host.get());
    all.put(PORT, Integer.toString(settings.port(PORT, SUBMISSION)));
    all.put(ENCRYPTION, encryption(settings));
    all.put(FROM, from(settings));
    rate(settings, host.get()).ifPresent(rate -> all.put(RATE, rate));
    if (settings.find(USER).isPresent() || settings.find(OAUTH_URL).isPresent()) {
      all.put(USER, settings.find(USER).orElse(from(settings)));
      all.putAll(
          settings.find(OAUTH_URL).isPresent()
              ? oauth(settings)
              : Map.of(PASSWORD, password(settings)));
      if (all.get(ENCRYPTION).equals("none") && !LOOPBACK_HOSTS.contains(host.get())) {
        throw new StartupException(
            ENCRYPTION
                + " is none, so the password for "
                + host.get()
                + " would be sent unencrypted. Set it to starttls or tls.");
      }
    }
    return Map.copyOf(all);
  }

  private static Map<String, String> oauth(LauncherSettings settings) throws StartupException {
    String url = settings.require(OAUTH_URL, HOST);
    if (!url.matches("https://[^\\s]+|http://(localhost|127\\.0\\.0\\.1)[:/][^\\s]*")) {
      throw new StartupException(OAUTH_URL + " must be an https URL. It is \"" + url + "\".");
    }
    return Map.of(
        OAUTH_URL,
        url,
        OAUTH_CLIENT,
        settings.require(OAUTH_CLIENT, OAUTH_URL),
        OAUTH_SECRET,
        settings.require(OAUTH_SECRET, OAUTH_URL),
        OAUTH_SCOPE,
        settings.find(OAUTH_SCOPE).orElse("https://outlook.office365.com/.default"));
  }

  /** Exchange Online accepts 30 emails a minute from one mailbox. */
  private static Optional<String> rate(LauncherSettings settings, String host)
      throws StartupException {
    Optional<String> rate =
        settings.matching(RATE, "[1-9][0-9]{0,4}", "a number of emails a minute");
    boolean exchange = host.matches("(?i).*\\.(office365|outlook)\\.com");
    return rate.or(() -> exchange ? Optional.of("30") : Optional.empty());
  }

  private static String encryption(LauncherSettings settings) throws StartupException {
    return settings
        .matching(ENCRYPTION, "starttls|tls|none", "starttls, tls or none")
        .orElse("starttls");
  }

  private static String from(LauncherSettings settings) throws StartupException {
    settings.matching(
        FROM, "[!-?A-~]+@[A-Za-z0-9.-]+", "an email address such as candour@example.org");
    return settings.require(FROM, HOST);
  }

  private static String password(LauncherSettings settings) throws StartupException {
    if (settings.find(FILE).isEmpty()) {
      return settings.require(PASSWORD, USER);
    }
    return SecretFiles.read(FILE, Path.of(settings.require(FILE, USER)));
  }
}
