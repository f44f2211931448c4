package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.candour.deploy.settings.LauncherSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The keys of the issuer")
class JwksCachingProxyTest {

  /** Requests the keys as the server does, where one authenticated request blocks the next. */
  @Test
  void do_not_block_each_request_in_turn_when_the_issuer_never_responded() throws Exception {
    try (ServerSocket hanging = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        JwksCachingProxy keys =
            JwksCachingProxy.startIfNeeded(
                    new LauncherSettings(
                        new Properties(),
                        Map.of(
                            JwksCachingProxy.LOCATION,
                            "http://127.0.0.1:" + hanging.getLocalPort() + "/keys")))
                .orElseThrow()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(keys.location())).build();
      HttpClient http = HttpClient.newHttpClient();
      Instant begun = Instant.now();
      for (int i = 0; i < 4; i++) {
        assertEquals(503, http.send(request, BodyHandlers.discarding()).statusCode());
      }
      Duration waited = Duration.between(begun, Instant.now());
      assertTrue(waited.toSeconds() < 6, () -> "waited " + waited);
    }
  }
}
