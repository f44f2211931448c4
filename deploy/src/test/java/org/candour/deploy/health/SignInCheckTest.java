package org.candour.deploy.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.deploy.check.CheckResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignInCheckTest {
  private static final String CREDENTIALS =
      new ClientSecretBasic(new ClientID("pages"), new Secret("right")).toHTTPAuthorizationHeader();

  private final Map<String, String> settings = new HashMap<>();
  private final SignInCheck check =
      new SignInCheck(name -> Optional.ofNullable(settings.get(name)));
  private final AtomicInteger tokenRequests = new AtomicInteger();
  private volatile boolean down;
  private HttpServer provider;
  private String issuer;

  @BeforeEach
  void startProvider() throws IOException, JOSEException {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    String discovery =
        """
        {"issuer": "%1$s", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
         "jwks_uri": "%1$s/keys", "subject_types_supported": ["public"]}
        """
            .formatted(issuer);
    Map.of("/", discovery, "/keys", keys("ours"), "/other-keys", keys("theirs"))
        .forEach(
            (path, json) -> provider.createContext(path, request -> reply(request, 200, json)));
    provider.createContext(
        "/token",
        request -> {
          tokenRequests.incrementAndGet();
          boolean known = CREDENTIALS.equals(request.getRequestHeaders().getFirst("Authorization"));
          String error = known ? "invalid_grant" : "unauthorized_client";
          reply(request, known ? 400 : 401, "{\"error\": \"" + error + "\"}");
        });
    provider.start();
    settings.put("mp.jwt.verify.issuer", issuer);
    settings.put("mp.jwt.verify.publickey.location", issuer + "/keys");
    settings.put("candour.sign-in.client", "pages");
    settings.put("candour.sign-in.secret", "right");
    settings.put("candour.address.public", "https://candour.example.org");
  }

  @AfterEach
  void stopProvider() {
    provider.stop(0);
  }

  private static String keys(String id) throws JOSEException {
    return new JWKSet(new ECKeyGenerator(Curve.P_256).keyID(id).generate()).toString();
  }

  private void reply(HttpExchange request, int status, String json) throws IOException {
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    request.getResponseHeaders().set("Content-Type", "application/json");
    request.sendResponseHeaders(down ? 503 : status, body.length);
    request.getResponseBody().write(body);
    request.close();
  }

  @ParameterizedTest
  @CsvSource({
    "candour.sign-in.secret, right, OK, did not refuse",
    "candour.sign-in.secret, wrong, FAIL, candour.sign-in.secret",
    "mp.jwt.verify.issuer, ISSUER/other, FAIL, match",
    "mp.jwt.verify.publickey.location, ISSUER/other-keys, FAIL, none of the issuer"
  })
  void names_the_setting_that_is_wrong(
      String name, String value, CheckResult.Status status, String phrase) {
    settings.put(name, value.replace("ISSUER", issuer));

    CheckResult result = check.run();

    assertThat(result.status()).as(result.message()).isEqualTo(status);
    assertThat(result.message()).contains(phrase);
  }

  @Test
  void the_metric_follows_an_outage_without_trying_the_secret() {
    SignInCheckJob job = new SignInCheckJob(check);
    for (boolean up : new boolean[] {true, false, true}) {
      down = !up;
      job.start().join();
      assertThat(job.results()).isEqualTo(Map.of("issuer", up));
    }
    assertThat(tokenRequests).hasValue(0);
  }

  @Test
  void a_demo_has_no_provider_to_watch() {
    settings.keySet().retainAll(Set.of("mp.jwt.verify.issuer"));
    assertThat(new SignInCheckJob(check).isEnabled()).isFalse();
  }
}
