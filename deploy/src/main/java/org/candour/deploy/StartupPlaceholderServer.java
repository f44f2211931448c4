package org.candour.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.candour.deploy.settings.StartupException;

/**
 * A temporary HTTP server on the service's port during startup. Responds 503 with {@code
 * Retry-After}; health checks report live but not ready.
 */
final class StartupPlaceholderServer implements AutoCloseable {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
      <title>The service is starting</title></head>
      <body><main><h1>The service is starting</h1><p>Try again in a minute.</p></main></body>
      </html>
      """;

  private static final Map<String, String> HEADERS =
      Map.of(
          "Retry-After", "60",
          "Cache-Control", "no-store",
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");

  private final HttpServer server;

  private StartupPlaceholderServer(HttpServer server) {
    this.server = server;
    server.createContext("/", StartupPlaceholderServer::handle);
    server.start();
  }

  static StartupPlaceholderServer start(ListenAddress listening) throws StartupException {
    try {
      return new StartupPlaceholderServer(
          HttpServer.create(new InetSocketAddress(listening.address(), listening.port()), 0));
    } catch (IOException e) {
      throw listening.bindFailure(e);
    }
  }

  private static void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      boolean health = path != null && path.startsWith("/health");
      boolean liveness = health && path.equals("/health/live");
      String state = "{\"status\":\"" + (liveness ? "UP" : "DOWN") + "\",\"checks\":[]}";
      byte[] body = (health ? state : PAGE).getBytes(StandardCharsets.UTF_8);
      HEADERS.forEach(exchange.getResponseHeaders()::set);
      exchange
          .getResponseHeaders()
          .set("Content-Type", health ? "application/json" : "text/html;charset=UTF-8");
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(liveness ? OK : UNAVAILABLE, head ? -1 : body.length);
      if (!head) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  /** Releases the port for the application server. */
  @Override
  public void close() {
    server.stop(0);
  }
}
