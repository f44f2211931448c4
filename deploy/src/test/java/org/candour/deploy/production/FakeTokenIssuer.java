package org.candour.deploy.production;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A fake external token issuer. It publishes its keys at a JWKS URL, cacheable for one second. Its
 * tokens have typical claims: no {@code upn}, and groups that mean nothing to the service.
 */
final class FakeTokenIssuer implements AutoCloseable {
  /** The OIDC client id of the service's pages. */
  static final String PAGES_CLIENT = "candour-pages";

  /** How long the key set may be cached. */
  static final int KEPT_SECONDS = 1;

  private static final String KEY_ID = "key-of-november";

  private final Map<String, JwtSigningKey> published = new ConcurrentSkipListMap<>();
  private final Map<String, String> idTokensByCode = new ConcurrentHashMap<>();
  private final AtomicBoolean silent = new AtomicBoolean();
  private final JwtSigningKey key;
  private final HttpServer server;

  private FakeTokenIssuer(JwtSigningKey key, HttpServer server) {
    this.key = key;
    this.server = server;
    publish(key);
    server.createContext("/keys", this::handle);
    server.createContext("/.well-known/openid-configuration", this::discovery);
    server.createContext("/token", this::redeem);
    server.start();
  }

  static FakeTokenIssuer start() throws IOException, GeneralSecurityException {
    return new FakeTokenIssuer(
        JwtSigningKey.rsa(KEY_ID),
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
  }

  private void handle(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Cache-Control", "max-age=" + KEPT_SECONDS);
    sendJson(exchange, silent.get() ? 503 : 200, keys());
  }

  private void discovery(HttpExchange exchange) throws IOException {
    sendJson(
        exchange,
        200,
        """
        {"issuer": "%1$s", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
         "jwks_uri": "%1$s/keys", "response_types_supported": ["code"],
         "subject_types_supported": ["public"], "id_token_signing_alg_values_supported": ["RS256"]}
        """
            .formatted(name()));
  }

  private void redeem(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String idToken = idTokensByCode.remove(URLUtils.parseParameters(form).get("code").get(0));
    sendJson(
        exchange,
        200,
        "{\"token_type\": \"Bearer\", \"access_token\": \"unused\", \"id_token\": \""
            + idToken
            + "\"}");
  }

  private static void sendJson(HttpExchange exchange, int status, String json) throws IOException {
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /**
   * Signs an account in for an authorization request, and returns the query of the redirect back.
   *
   * @param allowsEmailScope false for a client that has not been set up for the scope
   */
  String authorize(URI request, TestJwtBuilder account, boolean allowsEmailScope)
      throws GeneralSecurityException {
    Map<String, List<String>> parameters = URLUtils.parseParameters(request.getRawQuery());
    String state = "state=" + parameters.get("state").get(0);
    boolean asksForEmail = parameters.get("scope").get(0).contains("email");
    if (asksForEmail && !allowsEmailScope) {
      return state + "&error=invalid_scope";
    }
    TestJwtBuilder idToken =
        (asksForEmail ? account : draft(account.claims().path("sub").asText()))
            .withClaim("aud", PAGES_CLIENT)
            .withClaim("nonce", parameters.get("nonce").get(0))
            .withClaim("auth_time", Instant.now().getEpochSecond());
    String code = UUID.randomUUID().toString();
    idTokensByCode.put(code, idToken.signedBy(key));
    return state + "&code=" + code;
  }

  /** Returns the published key set. */
  String keys() {
    return "{\"keys\":["
        + String.join(",", published.values().stream().map(JwtSigningKey::jwk).toList())
        + "]}";
  }

  void publish(JwtSigningKey more) {
    published.put(more.id(), more);
  }

  void withdraw(JwtSigningKey old) {
    published.remove(old.id());
  }

  /** Sets whether the JWKS endpoint is unavailable. */
  void setUnavailable(boolean now) {
    silent.set(now);
  }

  /** Returns the current signing key. */
  JwtSigningKey key() {
    return key;
  }

  /** Returns the service's settings for this issuer. */
  Map<String, String> settings() {
    return Map.of(
        "MP_JWT_VERIFY_ISSUER", name(), "MP_JWT_VERIFY_PUBLICKEY_LOCATION", name() + "/keys");
  }

  String name() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns a valid token for the service. */
  String token(String person) throws GeneralSecurityException {
    return draft(person).signedBy(key);
  }

  /** Returns an unsigned token for the service. */
  TestJwtBuilder draft(String person) {
    return TestJwtBuilder.of(person, name());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
