package org.candour.application.common.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A bearer secret held in one browser's cookie or in one link's URL: 256 random bits, as 43
 * base64url characters. The service stores only its hash, and derives keys from it for the duration
 * of a request.
 */
public final class Secret {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Pattern FORMAT = Pattern.compile("[A-Za-z0-9_-]{43}");
  private static final int BYTES = 32;

  private final String text;

  private Secret(String value) {
    this.text = value;
  }

  /** Generates a random secret. */
  public static Secret generate() {
    byte[] randomBytes = new byte[BYTES];
    RANDOM.nextBytes(randomBytes);
    return new Secret(Base64.getUrlEncoder().withoutPadding().encodeToString(randomBytes));
  }

  /** Parses a cookie value. Returns empty if it is missing or malformed. */
  public static Optional<Secret> of(@Nullable String cookie) {
    return Optional.ofNullable(cookie).filter(c -> FORMAT.matcher(c).matches()).map(Secret::new);
  }

  /** Returns the secret as it appears in the cookie. */
  public String value() {
    return text;
  }

  /** Derives a 256-bit value with HMAC-SHA256. The result reveals nothing about the secret. */
  public byte[] derive(String purpose) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(text.getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
      return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", e);
    }
  }

  /** Returns the hash that the service stores instead of the secret. */
  public ByteString hash() {
    return hash(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the SHA-256 hash of the bytes. */
  public static ByteString hash(byte[] bytes) {
    return ByteString.of(bytes).sha256();
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
