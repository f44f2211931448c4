package org.candour.deploy.production;

import static org.candour.deploy.launch.Unchecked.unchecked;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.candour.deploy.browser.Chromium;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/**
 * The service with Keycloak as its OIDC provider, and a browser. All three start once for all tests
 * that request them, in parallel because Keycloak takes longest.
 */
final class KeycloakBackedService implements AutoCloseable {
  static final String PARTNERSHIP = "mk-together";
  static final String ANN = "8f14e45f-ceea-4f6a-9c1d-2b7a5d3c9e10";
  static final String BOB = "c9f0f895-fb98-4ab9-9fc1-6c2b1d0e7a21";

  static final String SUPPORT = "help@example.org or 01632 960 000";

  private final GreenMail mail =
      new GreenMail(
          new ServerSetup(RunningService.freePort(), "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
  private final Set<String> read = ConcurrentHashMap.newKeySet();
  private final KeycloakServer signIn;
  private final ExternalDatabaseFixture database;
  private final RunningService running;
  private final Chromium chromium;

  private KeycloakBackedService() throws Exception {
    int port = RunningService.freePort();
    URI address = URI.create("http://127.0.0.1:" + port);
    mail.start();
    signIn = KeycloakServer.begin(address, mail.getSmtp().getPort());
    database = ExternalDatabaseFixture.start();
    Map<String, String> settings = new HashMap<>(database.settings());
    settings.put("MP_JWT_VERIFY_ISSUER", signIn.issuer());
    settings.put("MP_JWT_VERIFY_PUBLICKEY_LOCATION", signIn.keys());
    settings.put("CANDOUR_SIGN_IN_CLIENT", "candour-pages");
    settings.put("CANDOUR_SIGN_IN_MFA", "true");
    settings.put("CANDOUR_SIGN_IN_MFA_PROVIDERS", "another, police");
    settings.put("CANDOUR_SIGN_IN_SECRET", KeycloakServer.PAGES_SECRET);
    settings.put("CANDOUR_ADDRESS_PUBLIC", address.toString());
    settings.put("CANDOUR_SUPPORT_CONTACT", SUPPORT);
    settings.put("CANDOUR_MAIL_HOST", "127.0.0.1");
    settings.put("CANDOUR_MAIL_PORT", Integer.toString(mail.getSmtp().getPort()));
    settings.put("CANDOUR_MAIL_ENCRYPTION", "none");
    settings.put("CANDOUR_MAIL_FROM", "candour@example.org");
    settings.put("CANDOUR_PARTNERSHIPS", PARTNERSHIP);
    settings.put(
        "CANDOUR_OPERATORS",
        PARTNERSHIP + "=" + ANN + " Ann Carter," + PARTNERSHIP + "=" + BOB + " Bob Dean");
    running =
        RunningService.start(Path.of("target/it", "brokered-" + UUID.randomUUID()), port, settings);
    chromium = Chromium.start();
    signIn.await();
  }

  URI address() {
    return running.baseUrl();
  }

  KeycloakServer signIn() {
    return signIn;
  }

  /** Waits for an unread email to this address, and returns its subject and text. */
  String nextEmail(String address, String containing) {
    return Awaitility.await("an email to " + address)
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                mail.findReceivedMessages(
                        user -> user.getEmail().equalsIgnoreCase(address), message -> true)
                    .map(KeycloakBackedService::plainText)
                    .filter(text -> text.contains(containing) && read.add(text))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  String linkSentTo(String address) {
    return linkIn(nextEmail(address, "/join/"));
  }

  static String linkIn(String email) {
    return find("https?://\\S+", email);
  }

  String codeSentTo(String address) {
    return find("\\d{8}", nextEmail(address, "Your Candour code"));
  }

  static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group();
  }

  void whileMailIsDown(Runnable work) {
    mail.stop();
    try {
      work.run();
    } finally {
      mail.start();
    }
  }

  static String plainText(MimeMessage message) {
    Multipart parts = (Multipart) unchecked(message::getContent);
    return unchecked(() -> message.getSubject() + "\n" + parts.getBodyPart(0).getContent());
  }

  String log() {
    return running.log();
  }

  Chromium chromium() {
    return chromium;
  }

  ExternalDatabaseFixture database() {
    return database;
  }

  /** Makes every session look idle for this many minutes. */
  void age(String minutes) throws SQLException {
    database.update(
        "update sign_in_session set seen_at = seen_at - interval " + minutes + " minute");
  }

  @Override
  public void close() {
    chromium.close();
    running.close();
    database.close();
    signIn.close();
    mail.stop();
  }

  /** Injects the service into the tests that request it. */
  static final class Resolver extends TypeBasedParameterResolver<KeycloakBackedService> {

    @Override
    public KeycloakBackedService resolveParameter(
        ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(Namespace.create(KeycloakBackedService.class))
          .getOrComputeIfAbsent(
              KeycloakBackedService.class,
              type -> unchecked(KeycloakBackedService::new),
              KeycloakBackedService.class);
    }
  }
}
