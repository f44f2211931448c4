package org.candour.persistence.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.application.common.store.files.FileStoreUnavailableException;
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
  private final AtomicInteger failing = new AtomicInteger();

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    server.createContext("/", this::handle);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private S3ChunkStore bucket(String id) {
    return bucket(id, "/files");
  }

  private S3ChunkStore bucket(String id, String path) {
    URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    return new S3ChunkStore(
        address, "eu-west-2", S3ChunkStore.keys(id, "key"), Duration.ofSeconds(9));
  }

  /** Responds like an S3 store to requests signed by the user "secret". */
  private void handle(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    String path = exchange.getRequestURI().getPath();
    String method = exchange.getRequestMethod();
    if (failing.getAndDecrement() > 0) {
      send(exchange, 503, error("SlowDown"));
    } else if (!exchange
        .getRequestHeaders()
        .getFirst("Authorization")
        .contains("Credential=secret/")) {
      send(exchange, 403, error("InvalidAccessKeyId"));
    } else if (method.equals("PUT")) {
      kept.put(path, body);
      send(
          exchange,
          exchange.getRequestHeaders().containsKey("Content-MD5") ? 200 : 400,
          new byte[0]);
    } else if (method.equals("DELETE")) {
      kept.remove(path);
      send(exchange, 204, new byte[0]);
    } else {
      byte[] stored = kept.getOrDefault(path, new byte[0]);
      send(exchange, stored.length == 0 ? 404 : 200, method.equals("HEAD") ? new byte[0] : stored);
    }
  }

  private static byte[] error(String code) {
    return ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Test
  void stores_chunks_by_partnership_file_and_number_until_they_are_removed() throws IOException {
    S3ChunkStore bucket = bucket("secret");
    failing.set(4); // these failures are retried
    bucket.put(KENT, "f1", 0, PIECE);
    assertEquals("[/files/kent/f1/0]", kept.keySet().toString());
    assertEquals(PIECE, bucket.get(KENT, "f1", 0));
    bucket.remove(KENT, "f1", 0);
    bucket.remove(KENT, "f1", 0);
    assertThrows(IOException.class, () -> bucket.get(KENT, "f1", 0));
  }

  @Test
  void uses_the_same_paths_with_a_prefix_or_with_the_bucket_as_the_host() throws IOException {
    bucket("secret", "/files/live").put(KENT, "f1", 0, PIECE);
    bucket("secret", "").put(KENT, "f1", 0, PIECE);
    assertEquals("[/files/live/kent/f1/0, /kent/f1/0]", kept.keySet().toString());
  }

  @Test
  void removes_the_chunks_of_an_upload_that_was_never_recorded() throws IOException {
    S3ChunkStore bucket = bucket("secret");
    for (int number = 0; number < 3; number++) {
      bucket.put(KENT, "f1", number, PIECE);
    }
    bucket.put(KENT, "f2", 0, PIECE);
    bucket.removeAll(KENT, "f1", 0);
    assertEquals("[/files/kent/f2/0]", kept.keySet().toString());
  }

  @Test
  void names_a_refusal_and_reports_an_outage_as_temporary() {
    assertEquals(
        "The S3 store responded to PUT with status 403 (InvalidAccessKeyId)",
        assertThrows(IOException.class, () -> bucket("other").put(KENT, "f1", 0, PIECE))
            .getMessage());
    failing.set(100);
    assertThrows(FileStoreUnavailableException.class, () -> bucket("secret").get(KENT, "f1", 0));
  }
}
