package org.candour.api.people.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;
import org.candour.domain.tenancy.PersonId;

/**
 * Issues JWTs as a partnership's identity provider would: signed with RS256, addressed to this
 * service and valid for a working day. They identify the user and carry no permissions.
 */
public final class TokenIssuer {
  /** The lifetime of a token. */
  public static final Duration LIFETIME = Duration.ofHours(12);

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final String HEADER = base64Url("{\"alg\":\"RS256\",\"typ\":\"JWT\"}");

  private final PrivateKey key;
  private final String issuer;
  private final String audience;

  /**
   * Creates an issuer.
   *
   * @param pkcs8 an RSA private key in Base64-encoded PKCS #8
   */
  public TokenIssuer(String pkcs8, String issuer, String audience) {
    this.key = key(pkcs8);
    this.issuer = issuer;
    this.audience = audience;
  }

  /** Issues a token for the user, valid from {@code now}. */
  public String issue(PersonId person, Instant now) {
    String claims =
        "{\"iss\":%s,\"aud\":%s,\"sub\":%s,\"upn\":%s,\"jti\":%s,\"iat\":%d,\"exp\":%d}"
            .formatted(
                quoted(issuer),
                quoted(audience),
                quoted(person.value()),
                quoted(person.value()),
                quoted(UUID.randomUUID().toString()),
                now.getEpochSecond(),
                now.plus(LIFETIME).getEpochSecond());
    String signed = HEADER + "." + base64Url(claims);
    return signed + "." + BASE64.encodeToString(sign(signed));
  }

  private byte[] sign(String text) {
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(text.getBytes(StandardCharsets.US_ASCII));
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("RSA signing is not available in this JVM", e);
    }
  }

  private static PrivateKey key(String pkcs8) {
    try {
      byte[] bytes = Base64.getDecoder().decode(pkcs8);
      return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(bytes));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException("The signing key is not an RSA key in PKCS #8 format.", e);
    }
  }

  private static String base64Url(String json) {
    return BASE64.encodeToString(json.getBytes(StandardCharsets.UTF_8));
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
