package org.candour.deploy.production;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.candour.deploy.launch.Http;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the tokens that an attacker could send without the issuer's private key, using its public
 * keys, other users' tokens or a key server of their own that a token points to.
 */
@DisplayName("A token")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class TokenAttacksIT extends AbstractProductionLikeTest {
  /** The nesting depth, at two characters per level, that fits in an 8 KB request header. */
  private static final int DEEP = 1_800;

  private static final int HOUR = 3_600;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final FakeTokenIssuer issuer;
  private final JwtSigningKey forged;

  TokenAttacksIT() throws GeneralSecurityException {
    this.issuer = service.issuer();
    this.forged = JwtSigningKey.rsa(issuer.key().id());
  }

  private TestJwtBuilder draft() {
    return issuer.draft(ProductionLikeService.OPERATOR);
  }

  private HttpResponse<String> sent(String path, String header, String value) {
    return Http.get(service.api().resolve(path), header, value);
  }

  private HttpResponse<String> bearing(String token, String path) {
    return sent("/api" + path, "Authorization", "Bearer " + token);
  }

  private int status(String token) {
    return bearing(token, API).statusCode();
  }

  @Test
  void of_the_issuer_is_accepted() throws GeneralSecurityException {
    assertEquals(200, status(draft().signedBy(issuer.key())));
    assertEquals(
        200,
        status(draft().withClaim("aud", List.of("account", "candour")).signedBy(issuer.key())));
    long now = Instant.now().getEpochSecond();
    assertEquals(200, status(draft().withClaim("nbf", now - 5).signedBy(issuer.key())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("attacks")
  void that_is_invalid_gives_no_access_to_the_api_or_the_pages(String what, Callable<String> token)
      throws Exception {
    String sent = token.call();
    HttpResponse<String> answer = bearing(sent, API);
    assertEquals(401, answer.statusCode(), answer::body);
    assertTrue(
        answer.headers().firstValue("WWW-Authenticate").orElse("").contains("invalid_token"));
    HttpResponse<String> page = sent(PAGES + "/work", "Cookie", "candour=" + sent);
    assertEquals(303, page.statusCode(), page::body);
    assertTrue(page.headers().firstValue("Location").orElse("").contains("/sign-in"));
  }

  private static Arguments attack(String what, Callable<String> token) {
    return arguments(what, token);
  }

  Stream<Arguments> attacks() {
    return Stream.of(unsigned(), wronglySigned(), invalidClaims(), invalidHeaders())
        .flatMap(List::stream);
  }

  private List<Arguments> unsigned() {
    List<Arguments> all = new ArrayList<>();
    for (String none : List.of("none", "None", "NONE", "")) {
      all.add(attack("without a signature, alg=" + none, () -> draft().unsigned(none, keyId())));
    }
    all.add(
        attack("that says RS256 and has no signature", () -> draft().unsigned("RS256", keyId())));
    all.add(attack("that is no token", () -> "garbage"));
    all.add(attack("of two parts", () -> "e30.e30"));
    all.add(attack("of five parts", () -> "e30.e30.e30.e30.e30"));
    all.add(attack("whose claims are nested as deep as there is room", () -> nested(false)));
    all.add(attack("whose head is nested as deep as there is room", () -> nested(true)));
    return all;
  }

  /** Both the header and the claims are parsed before the signature is verified. */
  private String nested(boolean head) {
    String deep = "\"deep\":" + "[".repeat(DEEP) + "]".repeat(DEEP);
    String heads =
        "{\"alg\":\"RS256\",\"kid\":\"" + keyId() + "\"" + (head ? "," + deep : "") + "}";
    String claims = head ? "{}" : "{" + deep + "}";
    return part(heads) + "." + part(claims) + "." + part("no signature");
  }

  private static String part(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(text));
  }

  private String keyId() {
    return issuer.key().id();
  }

  private List<Arguments> wronglySigned() {
    byte[] der = issuer.key().pair().getPublic().getEncoded();
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    String pem = "-----BEGIN PUBLIC KEY-----\n" + base64 + "\n-----END PUBLIC KEY-----\n";
    return List.of(
        attack("hashed with the public key", () -> draft().hashedWith(der, keyId())),
        attack("hashed with the public key as PEM", () -> draft().hashedWith(bytes(pem), keyId())),
        attack(
            "hashed with the published set of keys",
            () -> draft().hashedWith(bytes(issuer.keys()), keyId())),
        attack("signed with another key of the same name", () -> draft().signedBy(forged)),
        attack(
            "signed in a way that is not agreed",
            () -> draft().signedBy(issuer.key().as(keyId(), "RS512", "SHA512withRSA"))),
        attack(
            "that says it is signed by elliptic curve, with the name of an RSA key",
            () -> draft().signedBy(JwtSigningKey.ec(keyId()))),
        attack("whose content was changed", this::changed),
        attack("whose signature belongs to another token", this::spliced));
  }

  private String changed() throws GeneralSecurityException {
    String[] parts = draft().signedBy(issuer.key()).split("\\.", -1);
    TestJwtBuilder other = issuer.draft(ProductionLikeService.NEIGHBOURS_OPERATOR);
    return parts[0] + "." + TestJwtBuilder.part(other.claims()) + "." + parts[2];
  }

  private String spliced() throws GeneralSecurityException {
    String[] parts = draft().signedBy(issuer.key()).split("\\.", -1);
    String[] other = issuer.token(ProductionLikeService.LEAVER).split("\\.", -1);
    return parts[0] + "." + parts[1] + "." + other[2];
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private List<Arguments> invalidClaims() {
    long now = Instant.now().getEpochSecond();
    return List.of(
        claimAttack("that has expired", "exp", now - 60),
        claimAttack("that does not say when it expires", "exp", TestJwtBuilder.NOTHING),
        claimAttack("that is not valid yet", "nbf", now + HOUR),
        claimAttack("whose beginning is no number", "nbf", "soon"),
        claimAttack("of another sign-in", "iss", "https://elsewhere.example"),
        claimAttack("of no sign-in", "iss", TestJwtBuilder.NOTHING),
        claimAttack("for another service", "aud", "payroll"),
        claimAttack("for no service", "aud", TestJwtBuilder.NOTHING),
        claimAttack("of nobody", "sub", TestJwtBuilder.NOTHING),
        claimAttack("of a blank name", "sub", " "),
        claimAttack("of a name that is longer than any", "sub", "x".repeat(81)));
  }

  private Arguments claimAttack(String what, String claim, Object value) {
    return attack(what, () -> draft().withClaim(claim, value).signedBy(issuer.key()));
  }

  private List<Arguments> invalidHeaders() {
    return List.of(
        attack(
            "of a key that is not published",
            () -> draft().signedBy(forged.as("key-of-nobody", "RS256", "SHA256withRSA"))),
        attack(
            "signed rightly, of a key that is not published",
            () -> draft().signedBy(issuer.key().as("key-of-nobody", "RS256", "SHA256withRSA"))),
        attack(
            "with its own key in its head",
            () -> draft().withHeader("jwk", jwk()).signedBy(forged)),
        attack(
            "that asks for what this service does not know",
            () ->
                draft()
                    .withHeader("crit", List.of("tenant"))
                    .withHeader("tenant", "all")
                    .signedBy(issuer.key())),
        attack(
            "that is something else",
            () -> draft().withHeader("typ", "at+x").signedBy(issuer.key())));
  }

  private Map<String, String> jwk() {
    return Map.of("kty", "RSA", "kid", keyId());
  }

  @Nested
  @DisplayName("that points to keys elsewhere")
  class Pointing {
    @ParameterizedTest
    @ValueSource(strings = {"jku", "x5u", "jku and x5u"})
    void is_refused_and_the_url_is_never_fetched(String heads) throws Exception {
      AtomicInteger called = new AtomicInteger();
      HttpServer keyServer =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      byte[] keys = bytes("{\"keys\":[" + forged.jwk() + "]}");
      keyServer.createContext(
          "/",
          exchange -> {
            called.incrementAndGet();
            exchange.sendResponseHeaders(200, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
          });
      keyServer.start();
      try {
        TestJwtBuilder pointing = draft();
        for (String head : heads.split(" and ", -1)) {
          pointing =
              pointing.withHeader(
                  head, "http://127.0.0.1:" + keyServer.getAddress().getPort() + "/keys.json");
        }
        assertEquals(401, status(pointing.signedBy(forged)));
        assertEquals(401, status(pointing.signedBy(forged.as("theirs", "RS256", "SHA256withRSA"))));
        assertEquals(200, status(pointing.signedBy(issuer.key())), "where it points is not read");
        assertEquals(0, called.get());
      } finally {
        keyServer.stop(0);
      }
    }
  }

  @Nested
  @DisplayName("that is valid")
  class Valid {
    @Test
    void of_another_partnership_finds_nothing_here() throws Exception {
      String token = issuer.token(ProductionLikeService.NEIGHBOURS_OPERATOR);
      assertEquals(404, status(token));
      assertEquals(
          200, bearing(token, "/partnerships/" + ProductionLikeService.NEIGHBOUR).statusCode());
    }

    @Test
    void gives_nothing_any_more_once_the_appointment_has_ended() throws Exception {
      String token = issuer.token(ProductionLikeService.LEAVER);
      assertEquals(200, status(token));
      new OtherNodeAppointments(service.database(), PARTNERSHIP, ProductionLikeService.OPERATOR)
          .end(ProductionLikeService.LEAVER);
      assertEquals(404, status(token), "the token holds, but nothing is held");
      HttpResponse<String> all = bearing(token, "/partnerships");
      assertEquals(200, all.statusCode());
      assertEquals("{\"partnerships\":[]}", all.body());
      String page = PAGES + "/work";
      assertEquals(
          303, sent(page, "Cookie", "candour=" + token).statusCode(), "pages take no token at all");
    }

    @Test
    void is_refused_from_its_expiry_although_it_has_just_been_verified() throws Exception {

      Instant expiry = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 3);
      String token = draft().withClaim("exp", expiry.getEpochSecond()).signedBy(issuer.key());
      int first = status(token);
      assertTrue(first == 200 || !Instant.now().isBefore(expiry), "accepted until it expires");
      // The server compares whole seconds.
      Polling.until("the token has expired", () -> Instant.now().isAfter(expiry.plusSeconds(1)));
      assertEquals(401, status(token));
    }

    @Test
    void grants_nothing_through_its_groups() throws Exception {
      String token =
          issuer
              .draft("somebody-else")
              .withClaim("groups", List.of("administrators", PARTNERSHIP, "business-unit"))
              .withClaim("partnership", PARTNERSHIP)
              .signedBy(issuer.key());
      assertEquals(404, status(token));
    }
  }

  @Nested
  @DisplayName("by the keys that are published")
  class Keys {
    @Test
    void of_a_new_key_is_accepted_and_of_a_withdrawn_key_refused() throws Exception {
      JwtSigningKey next = JwtSigningKey.rsa("key-of-december");
      String byNext = draft().signedBy(next);
      String byOld = draft().signedBy(issuer.key());
      assertEquals(401, status(byNext), "before it is published");
      issuer.publish(next);
      try {
        awaitStatus(200, byNext);
        assertEquals(200, status(byOld), "both hold while both are published");
        issuer.withdraw(issuer.key());
        awaitStatus(401, byOld);
        assertEquals(200, status(byNext));
      } finally {
        issuer.publish(issuer.key());
        issuer.withdraw(next);
        awaitStatus(200, byOld);
      }
    }

    @Test
    void is_accepted_with_an_elliptic_curve_key() throws Exception {
      JwtSigningKey curve = JwtSigningKey.ec("curve-of-november");
      issuer.publish(curve);
      try {
        awaitStatus(200, draft().signedBy(curve));
        assertEquals(
            401, status(draft().signedBy(JwtSigningKey.ec(curve.id()))), "of another such key");
        assertEquals(
            401,
            status(draft().withHeader("alg", "ES256").signedBy(issuer.key())),
            "an RSA key is no curve");
      } finally {
        issuer.withdraw(curve);
      }
    }

    @Test
    void uses_the_cached_keys_while_the_key_set_is_unavailable() throws Exception {
      String token = draft().signedBy(issuer.key());
      awaitStatus(200, token);
      issuer.setUnavailable(true);
      try {
        Instant stale = Instant.now().plusSeconds(3L * FakeTokenIssuer.KEPT_SECONDS);
        Polling.until("the cached keys are out of date", () -> Instant.now().isAfter(stale));
        assertEquals(200, status(token));
        assertEquals(200, status(draft().signedBy(issuer.key())), "one not verified before");
      } finally {
        issuer.setUnavailable(false);
      }
    }

    private void awaitStatus(int expected, String token) {
      Awaitility.await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertEquals(expected, status(token)));
    }
  }
}
