package org.candour.deploy.production;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A builder for a JWT whose header and claims can be changed freely before signing. */
record TestJwtBuilder(ObjectNode head, ObjectNode claims) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final int MINUTES_10 = 600;

  static TestJwtBuilder of(String person, String issuer) {
    long now = Instant.now().getEpochSecond();
    ObjectNode claims = JSON.createObjectNode();
    claims.put("iss", issuer).put("sub", person).put("preferred_username", "someone");
    claims.set("aud", JSON.valueToTree(List.of("candour")));
    claims.set("groups", JSON.valueToTree(List.of("administrators")));
    claims.put("jti", UUID.randomUUID().toString()).put("iat", now).put("exp", now + MINUTES_10);
    return new TestJwtBuilder(JSON.createObjectNode().put("typ", "JWT"), claims);
  }

  /** Sets a claim, or omits it if the value is null. */
  TestJwtBuilder withClaim(String name, Object value) {
    TestJwtBuilder other = new TestJwtBuilder(head, claims.deepCopy());
    put(other.claims, name, value);
    return other;
  }

  /** Sets a header parameter. */
  TestJwtBuilder withHeader(String name, Object value) {
    TestJwtBuilder other = new TestJwtBuilder(head.deepCopy(), claims);
    put(other.head, name, value);
    return other;
  }

  private static void put(ObjectNode in, String name, Object value) {
    if (value.equals(NOTHING)) {
      in.remove(name);
    } else {
      in.set(name, JSON.valueToTree(value));
    }
  }

  /** A marker value that omits the named claim or parameter. */
  static final String NOTHING = "(nothing)";

  /**
   * Signs the token, putting the key's id and algorithm in the header unless they are already set.
   */
  String signedBy(JwtSigningKey key) throws GeneralSecurityException {
    String text = text(key.algorithm(), key.id());
    return text + "." + BASE64.encodeToString(key.sign(text));
  }

  /** Signs the token with an HMAC instead of a private key. */
  String hashedWith(byte[] secret, String key) throws GeneralSecurityException {
    String text = text("HS256", key);
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret, "HmacSHA256"));
    return text
        + "."
        + BASE64.encodeToString(mac.doFinal(text.getBytes(StandardCharsets.US_ASCII)));
  }

  /** Returns the token without a signature. */
  String unsigned(String algorithm, String key) {
    return text(algorithm, key) + ".";
  }

  private String text(String algorithm, String key) {
    ObjectNode whole = head.deepCopy();
    whole.putIfAbsent("alg", JSON.valueToTree(algorithm));
    whole.putIfAbsent("kid", JSON.valueToTree(key));
    if (whole.path("kid").asText().equals(NOTHING)) {
      whole.remove("kid");
    }
    return part(whole) + "." + part(claims);
  }

  /** Encodes one segment of a token. */
  static String part(ObjectNode json) {
    return BASE64.encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
  }
}
