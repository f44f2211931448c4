package org.candour.deploy.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One node as an operator runs it: migrated by a command, with secrets in files, and stopped under
 * load.
 */
@Tag("long")
class OperationsIT {
  private final Path home = Path.of("target/it", "operations-" + UUID.randomUUID());

  @Test
  void the_version_and_unknown_arguments_start_nothing() throws Exception {
    CommandRun.of(home, Map.of(), "--version").expect(0, "Candour ", "(commit ");
    CommandRun.of(home, Map.of(), "--verison").expect(2, "Unknown command");
    assertThat(home).doesNotExist();
  }

  @Test
  void a_node_without_the_owner_password_serves_and_finishes_its_requests_when_stopped()
      throws Exception {
    try (TestDatabase database = TestDatabase.withoutTables();
        FakeTokenIssuer issuer = FakeTokenIssuer.start()) {
      Map<String, String> settings = new HashMap<>(database.settings());
      settings.putAll(issuer.settings());
      settings.keySet().removeIf(name -> name.startsWith("CANDOUR_DB_OWNER"));
      settings.put("CANDOUR_DB_PASSWORD_FILE", secretFile(settings.remove("CANDOUR_DB_PASSWORD")));
      settings.put("CANDOUR_PARTNERSHIPS", "kent");
      settings.put("CANDOUR_OPERATORS", "kent=ann Ann Carter");
      settings.put("CANDOUR_LOG_OUTPUT", "stdout");
      settings.put("CANDOUR_SHUTDOWN_DELAY", "2");
      int port = RunningService.freePort();

      assertThatThrownBy(() -> RunningService.start(home, port, settings))
          .hasMessageContaining("candour.jar migrate");
      CommandRun.of(home, database.settings(), "migrate").expect(0, "up to date");
      Map<String, String> mistyped = new HashMap<>(settings);
      mistyped.remove("CANDOUR_DB_PASSWORD_FILE");
      mistyped.put("CANDOUR_DB_PASSWORD", "not the password");
      assertThatThrownBy(() -> RunningService.start(home, port, mistyped))
          .hasMessageContaining("candour.db.password")
          .hasMessageNotContaining("candour.jar migrate");

      try (RunningService node = RunningService.start(home, port, settings);
          Socket slow = new Socket(InetAddress.getLoopbackAddress(), port)) {
        String body = "{\"text\": \"anything\"}";
        send(
            slow,
            "POST /api/partnerships/kent/find HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\nAuthorization: Bearer "
                + issuer.token("ann")
                + "\r\nContent-Type: application/json\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n{");
        node.process().destroy();
        awaitUnavailable(node.baseUrl().resolve("/health/ready"));
        assertThat(status(node.baseUrl().resolve("/health/live"))).isEqualTo(200);
        awaitUnavailable(node.baseUrl().resolve("/api/partnerships"));

        send(slow, body.substring(1));
        assertThat(new String(slow.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
            .startsWith("HTTP/1.1 200");
        node.process().onExit().join();
        assertThat(node.log()).contains("has started", "Stopping: all requests have finished");
        assertThat(home.resolve("server/server.0.log")).doesNotExist();
      }
    }
  }

  private String secretFile(String secret) throws IOException {
    Path file = Files.createDirectories(home).resolve("password");
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.writeString(file, secret + "\n").toString();
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().flush();
  }

  private static int status(URI url) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  private static void awaitUnavailable(URI url) {
    Polling.until(url + " returns 503", () -> status(url) == 503);
  }
}
