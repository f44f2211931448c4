package org.candour.deploy.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A client that leaves")
class LostClientIT extends AbstractHttpTestCase {
  /** More than the sockets' buffers hold, so the service is still busy when the client leaves. */
  private static final String LARGE = "A line of a note.\n".repeat(900_000);

  private final RawHttpUser team = businessUnit().waitingForRateLimits();
  private final String bearer = "\nAuthorization: Bearer " + team.bearer();
  private final int logged = SharedService.get().log().length();

  @Test
  void while_sending_a_form_or_json_causes_no_error() throws IOException {
    for (String start : new String[] {"", "person=gra"}) {
      leaveWhileSending("/sign-in", "application/x-www-form-urlencoded", start);
    }
    leaveWhileSending("/api" + MK + "/cases", "application/json" + bearer, "{\"type\":");
    assertNoErrorIsLogged();
  }

  @Test
  void during_an_upload_causes_no_error_and_attaches_nothing() throws IOException {
    String aCase = refer(team, "An upload is cut off.");
    String files = MK + "/cases/" + last(aCase) + "/files";
    leaveWhileSending("/api" + files + "?name=Cut.txt", "application/octet-stream" + bearer, LARGE);
    leaveWhileSending(
        aCase + "/files",
        "multipart/form-data; boundary=x" + team.cookieHeader(),
        RawHttpUser.parts("csrf", team.token()) + RawHttpUser.filePart("Cut.txt", LARGE));
    assertNoErrorIsLogged();
    assertThat(team.api("GET", files, "").body()).contains("[]").doesNotContain("Cut.txt");
  }

  @Test
  void during_a_download_causes_no_error() throws IOException {
    String files = "/api" + MK + "/cases/" + last(refer(team, "A download is cut off.")) + "/files";
    String type = "\nContent-Type: application/octet-stream";
    RawHttpResponse attached =
        team.withToken("POST " + files + "?name=Long.txt", type, LARGE).expect(201);
    String file = URI.create(attached.header("Location").orElseThrow()).getPath();
    try (Socket socket = send("GET " + file + " HTTP/1.1" + bearer, "")) {
      assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 200");
    }
    assertNoErrorIsLogged();
  }

  private static void leaveWhileSending(String path, String typeAndHeaders, String start)
      throws IOException {
    String head = "POST %s HTTP/1.1\nContent-Length: %d\nContent-Type: %s";
    send(head.formatted(path, start.length() + 100, typeAndHeaders), start).close();
  }

  private static Socket send(String head, String body) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout(60_000);
    socket.connect(new InetSocketAddress(baseUrl().getHost(), baseUrl().getPort()));
    String whole = head + "\nHost: " + baseUrl().getAuthority() + "\n\n";
    socket.getOutputStream().write((whole.replace("\n", "\r\n") + body).getBytes(UTF_8));
    return socket;
  }

  /** The client gets no reply to wait for, so the log is watched for a while. */
  private void assertNoErrorIsLogged() {
    Awaitility.await()
        .during(Duration.ofSeconds(3))
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(SharedService.get().log().substring(logged))
                    .doesNotContain("SEVERE", "returned 500"));
  }
}
