package org.candour.deploy.webhooks;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/** A fake webhook receiver that listens on localhost only. */
public final class FakeWebhookReceiver implements AutoCloseable {

  private final HttpServer server;
  private final List<ReceivedRequest> told = new CopyOnWriteArrayList<>();
  private volatile int status = 200;

  private FakeWebhookReceiver(HttpServer server) {
    this.server = server;
    server.createContext("/", this::handle);
    server.start();
  }

  /** A received webhook request. */
  public record ReceivedRequest(String path, Headers headers, String body) {
    public String header(String name) {
      return headers.getFirst(name);
    }
  }

  private static InetSocketAddress here() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /** Starts a receiver that accepts every request. */
  public static FakeWebhookReceiver start() throws IOException {
    return new FakeWebhookReceiver(HttpServer.create(here(), 0));
  }

  static FakeWebhookReceiver encrypted(SSLContext keys) throws IOException {
    HttpsServer server = HttpsServer.create(here(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(keys));
    return new FakeWebhookReceiver(server);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      told.add(
          new ReceivedRequest(
              exchange.getRequestURI().toString(), exchange.getRequestHeaders(), body));
      exchange.getResponseHeaders().set("Location", "/elsewhere");
      if (status == 429) {
        exchange.getResponseHeaders().set("Retry-After", "7200");
      }
      exchange.sendResponseHeaders(status, -1);
    }
  }

  /** Sets the status code of later responses. */
  void respondWith(int with) {
    status = with;
  }

  /** Returns the webhook URL. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + port() + "/told");
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Returns the received requests, in order. */
  public List<ReceivedRequest> received() {
    return told;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
