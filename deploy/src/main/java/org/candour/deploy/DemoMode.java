package org.candour.deploy;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * Decides whether the service runs in demo mode, in which any visitor can sign in as a demo user
 * and the service issues its own tokens with a key pair generated at startup. Demo mode is refused
 * if a real database or token issuer is configured.
 *
 * <p>The application reads {@code candour.demonstration} and, to issue tokens, {@code
 * candour.demonstration.signing-key} (an RSA key in Base64-encoded PKCS #8). Verification uses the
 * standard MicroProfile JWT settings.
 */
final class DemoMode {
  static final String ISSUER = "candour-demonstration";
  static final String NAME = "candour.demonstration";
  private static final String OPERATORS = "candour.service.operators";
  private static final String CLOCK_OFFSET = NAME + ".clock-offset";
  private static final long MAX_OFFSET_DAYS = 36_525;
  private static final String CLIENT = "candour.sign-in.client";
  private static final String SECRET = "candour.sign-in.secret";
  private static final List<String> PRODUCTION_SETTINGS =
      List.of(
          "candour.db.url",
          "mp.jwt.verify.issuer",
          "mp.jwt.verify.publickey",
          "mp.jwt.verify.publickey.location");

  private DemoMode() {}

  /** Whether this process runs a demo. Known once the application properties are set. */
  static boolean isOn() {
    return Boolean.getBoolean(NAME);
  }

  /**
   * Checks the settings and returns the application properties: the demo flag and, in demo mode,
   * keys that are generated while the database starts.
   */
  static CompletableFuture<Map<String, String>> applicationProperties(LauncherSettings settings)
      throws StartupException {
    Optional<String> real =
        PRODUCTION_SETTINGS.stream().filter(name -> settings.find(name).isPresent()).findFirst();
    boolean wanted = settings.flag(NAME, real.isEmpty());
    if (wanted && real.isPresent()) {
      throw new StartupException(
          "Demo mode lets anyone sign in as any user, so it cannot start while "
              + real.get()
              + " is set. Remove "
              + NAME
              + ", or turn demo mode off.");
    }
    if (!wanted && settings.find(CLOCK_OFFSET).isPresent()) {
      throw new StartupException("Only a demo's clock can be moved. Remove " + CLOCK_OFFSET + ".");
    }
    Duration clockOffset = clockOffset(settings);
    return wanted
        ? CompletableFuture.supplyAsync(() -> demoProperties(settings, clockOffset))
        : CompletableFuture.completedFuture(productionProperties(settings));
  }

  private static Duration clockOffset(LauncherSettings settings) throws StartupException {
    String value = settings.find(CLOCK_OFFSET).orElse("PT0S");
    String refusal =
        "%s must be a duration of up to 100 years, such as P14D or -PT6H. It is \"%s\"."
            .formatted(CLOCK_OFFSET, value);
    try {
      Duration offset = Duration.parse(value);
      if (Math.abs(offset.toDays()) > MAX_OFFSET_DAYS) {
        throw new StartupException(refusal);
      }
      return offset;
    } catch (DateTimeParseException e) {
      throw new StartupException(refusal, e);
    }
  }

  private static Map<String, String> productionProperties(LauncherSettings settings)
      throws StartupException {
    boolean key =
        settings
            .find("mp.jwt.verify.publickey.location")
            .or(() -> settings.find("mp.jwt.verify.publickey"))
            .isPresent();
    if (!key || settings.find("mp.jwt.verify.issuer").isEmpty()) {
      throw new StartupException(
          "Outside demo mode, users sign in through an OIDC provider. Set"
              + " mp.jwt.verify.issuer and mp.jwt.verify.publickey.location.");
    }
    requireCompleteOidcSettings(settings);
    return Map.of(NAME, "false", CLOCK_OFFSET, Duration.ZERO.toString());
  }

  /** Requires the client ID, client secret and public URL once either OIDC credential is set. */
  private static void requireCompleteOidcSettings(LauncherSettings settings)
      throws StartupException {
    if (settings.find(CLIENT).isPresent()) {
      settings.require(SECRET, CLIENT);
      settings.require("candour.address.public", CLIENT);
    } else if (settings.find(SECRET).isPresent()) {
      settings.require(CLIENT, SECRET);
    }
  }

  private static Map<String, String> demoProperties(
      LauncherSettings settings, Duration clockOffset) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      KeyPair pair = generator.generateKeyPair();
      Base64.Encoder base64 = Base64.getEncoder();
      return Map.of(
          NAME,
          "true",
          CLOCK_OFFSET,
          clockOffset.toString(),
          NAME + ".signing-key",
          base64.encodeToString(pair.getPrivate().getEncoded()),
          "mp.jwt.verify.publickey",
          base64.encodeToString(pair.getPublic().getEncoded()),
          "mp.jwt.verify.issuer",
          ISSUER,
          OPERATORS,
          settings.find(OPERATORS).orElse("robin-ellis"));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(
          "RSA is not available in this JVM. Demo sign-in requires it.", e);
    }
  }
}
