package org.candour.persistence.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A bucket of an S3-compatible store")
class S3ChunkStoreTest {
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final ByteString PIECE = ByteString.utf8("sealed");

  private final Map<String, byte[]> kept = new TreeMap<>();
  private HttpServer server;
  private int failing;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    server.createContext("/files", this::handle);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private S3ChunkStore bucket(String secret) {
    URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/files");
    return new S3ChunkStore(address, "eu-west-2", "candour", secret);
  }

  /** Responds like an S3 store to requests signed with the key "secret". */
  private void handle(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    String stamp = exchange.getRequestHeaders().getFirst("x-amz-date");
    Instant at =
        Instant.parse(stamp.replaceFirst("(....)(..)(..)T(..)(..)(..)Z", "$1-$2-$3T$4:$5:$6Z"));
    URI asked =
        URI.create("http://" + exchange.getRequestHeaders().getFirst("Host"))
            .resolve(exchange.getRequestURI());
    String signed =
        new AwsV4Signer("eu-west-2", "candour", "secret")
            .of(exchange.getRequestMethod(), asked, body, at)
            .get("Authorization");
    String path = exchange.getRequestURI().getPath();
    if (failing-- > 0) {
      send(exchange, 503, new byte[0]);
    } else if (!String.valueOf(signed)
        .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      send(exchange, 403, new byte[0]);
    } else if (exchange.getRequestMethod().equals("PUT")) {
      kept.put(path, body);
      send(exchange, 200, new byte[0]);
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      kept.remove(path);
      send(exchange, 204, new byte[0]);
    } else {
      byte[] stored = kept.getOrDefault(path, new byte[0]);
      send(exchange, stored.length == 0 ? 404 : 200, stored);
    }
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Test
  void stores_chunks_by_partnership_file_and_number_until_they_are_removed() throws IOException {
    S3ChunkStore bucket = bucket("secret");
    failing = 2; // these failures are retried
    bucket.put(KENT, "f1", 0, PIECE);
    assertEquals("[/files/kent/f1/0]", kept.keySet().toString());
    assertEquals(PIECE, bucket.get(KENT, "f1", 0));
    bucket.remove(KENT, "f1", 0);
    bucket.remove(KENT, "f1", 0);
    assertThrows(IOException.class, () -> bucket.get(KENT, "f1", 0));
  }

  @Test
  void is_not_reported_healthy_if_it_refuses_requests() {
    assertThrows(IOException.class, () -> bucket("other").put(KENT, "f1", 0, PIECE));
    failing = 3;
    assertThrows(IOException.class, () -> bucket("secret").put(KENT, "f1", 0, PIECE));
  }

  /** Uses the AWS Signature Version 4 example, with the headers that this client signs. */
  @Test
  void signs_deterministically_for_a_given_time() {
    Map<String, String> headers =
        new AwsV4Signer("us-east-1", "AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")
            .of(
                "GET",
                URI.create("https://example.amazonaws.com/"),
                new byte[0],
                Instant.parse("2015-08-30T12:36:00Z"));
    assertEquals("20150830T123600Z", headers.get("x-amz-date"));
    assertEquals(
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        headers.get("x-amz-content-sha256"));
  }
}
