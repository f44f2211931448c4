package org.candour.deploy.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.deploy.launch.Http;

/**
 * The response to a request written directly to a socket, because HTTP libraries refuse to send
 * malformed input such as a forged Host, a broken escape or an invalid header.
 */
record RawHttpResponse(int status, List<String> headers, String body) {
  private static final int PATIENCE = 300_000;

  /**
   * Sends the request and reads the response. After refusing a request unread, the service keeps
   * the connection open, so this waits for the close only if the response has no length.
   *
   * @param head the request line and headers, one per line, without Host if it is the usual one
   */
  static RawHttpResponse send(URI service, String head, String body) {
    String host = head.contains("\nHost:") ? "" : "\nHost: " + service.getAuthority();
    String length =
        body.isEmpty() || head.contains("\nContent-Length:")
            ? ""
            : "\nContent-Length: " + body.getBytes(StandardCharsets.UTF_8).length;
    String whole = head + host + length + "\nConnection: close\n\n";
    try (Socket socket = new Socket(service.getHost(), service.getPort())) {
      socket.setSoTimeout(PATIENCE);
      socket
          .getOutputStream()
          .write((whole.replace("\n", "\r\n") + body).getBytes(StandardCharsets.UTF_8));
      socket.getOutputStream().flush();
      StringBuilder answer = new StringBuilder();
      byte[] buffer = new byte[1 << 16];
      while (!isWhole(answer)) {
        int n = socket.getInputStream().read(buffer);
        if (n < 0) {
          break;
        }
        answer.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
      }
      return read(answer.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isWhole(StringBuilder answer) {
    int end = answer.indexOf("\r\n\r\n");
    if (end < 0) {
      return false;
    }
    RawHttpResponse head = read(answer.substring(0, end + 4));
    int length = answer.length() - end - 4;
    return head.header("Content-Length")
            .map(contentLength -> length >= Integer.parseInt(contentLength))
            .orElse(false)
        || (head.header("Transfer-Encoding").isPresent()
            && answer.substring(end + 2).endsWith("\r\n0\r\n\r\n"));
  }

  /** Parses the response as bytes, because a chunk may end in the middle of a character. */
  private static RawHttpResponse read(String answer) {
    int end = answer.indexOf("\r\n\r\n");
    if (end < 0) {
      return new RawHttpResponse(0, List.of(), answer);
    }
    List<String> lines = Arrays.asList(answer.substring(0, end).split("\r\n", -1));
    String body = answer.substring(end + 4);
    RawHttpResponse bare =
        new RawHttpResponse(Integer.parseInt(lines.get(0).split(" ", 3)[1]), lines, "");
    boolean chunked = bare.header("Transfer-Encoding").isPresent();
    byte[] bytes = (chunked ? joined(body) : body).getBytes(StandardCharsets.ISO_8859_1);
    return new RawHttpResponse(bare.status, lines, new String(bytes, StandardCharsets.UTF_8));
  }

  private static String joined(String chunks) {
    StringBuilder whole = new StringBuilder();
    for (int at = 0; at < chunks.length(); ) {
      int end = chunks.indexOf("\r\n", at);
      int size = end < 0 ? 0 : Integer.parseInt(chunks.substring(at, end), 16);
      whole.append(chunks, end + 2, end + 2 + size);
      at = size == 0 ? chunks.length() : end + 2 + size + 2;
    }
    return whole.toString();
  }

  RawHttpResponse expect(int expected) {
    assertEquals(expected, status, this::toString);
    return this;
  }

  JsonNode json() {
    return Http.json(body);
  }

  /** Returns the first header with this name. */
  Optional<String> header(String name) {
    return all(name).stream().findFirst();
  }

  /** Returns every header with this name. */
  List<String> all(String name) {
    String begins = name.toLowerCase(Locale.ROOT) + ": ";
    return headers.stream()
        .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(begins))
        .map(line -> line.substring(begins.length()))
        .toList();
  }

  @Override
  public String toString() {
    return String.join("\n", headers) + "\n\n" + body.substring(0, Math.min(2_000, body.length()));
  }
}
