package org.candour.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.jspecify.annotations.Nullable;

/**
 * A caching proxy on the loopback interface for the token issuer's signing keys (JWKS).
 *
 * <p>The application server fetches keys with no timeout, so a hung issuer would block every
 * request with a token. The proxy responds within seconds and serves the last known keys while the
 * issuer is unavailable.
 */
final class JwksCachingProxy implements AutoCloseable {
  static final String LOCATION = "mp.jwt.verify.publickey.location";

  private static final Logger LOG = Logger.getLogger(JwksCachingProxy.class.getName());
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** The default and maximum time for which keys are cached. */
  private static final Duration CACHE_TTL = Duration.ofMinutes(5);

  /** The delay before retrying an unavailable issuer. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /** The longest that stale keys are served, because one may have been revoked. */
  private static final Duration MAX_STALE = Duration.ofDays(1);

  private static final Pattern MAX_AGE = Pattern.compile("max-age=(\\d{1,9})");
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final URI issuer;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool(JwksCachingProxy::thread);
  private @Nullable HttpClient client;
  private Optional<Keys> cached = Optional.empty();

  /** The earliest time of the next fetch, after either success or failure. */
  private Instant nextFetch = Instant.MIN;

  /**
   * A cached key set.
   *
   * @param read when it was fetched
   * @param kept how long it stays fresh
   */
  private record Keys(String text, Instant read, Duration kept) {}

  private JwksCachingProxy(URI issuer, HttpServer server) {
    this.issuer = issuer;
    this.server = server;
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Starts the proxy, or returns empty if the keys are not configured as an HTTP(S) URL. */
  static Optional<JwksCachingProxy> startIfNeeded(LauncherSettings settings)
      throws StartupException {
    Optional<String> location = settings.find(LOCATION).filter(url -> url.matches("https?://.*"));
    if (location.isEmpty()) {
      return Optional.empty();
    }
    try {
      URI issuer = URI.create(location.get());
      return Optional.of(
          new JwksCachingProxy(
              issuer,
              HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0)));
    } catch (IllegalArgumentException | IOException e) {
      throw new StartupException(
          LOCATION + " cannot be used: " + location.get() + ". " + e.getMessage(), e);
    }
  }

  /** Returns the proxy's URL. */
  String location() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/keys";
  }

  /** Returns a warning if the issuer's keys cannot be read now. */
  synchronized Optional<String> check() {
    try {
      fetch();
      return Optional.empty();
    } catch (IOException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return Optional.of(
          "No one can sign in yet: the issuer's keys at "
              + issuer
              + " cannot be read ("
              + cause.getMessage()
              + "). If its certificate is from a private CA, add that to Java's trust store.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Optional<String> keys = keys();
      if (keys.isEmpty()) {
        exchange.sendResponseHeaders(UNAVAILABLE, -1);
        return;
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.getResponseHeaders().set("Cache-Control", "max-age=" + maxAgeSeconds());
      byte[] text = keys.get().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(OK, text.length);
      exchange.getResponseBody().write(text);
    }
  }

  /** Synchronised so that concurrent callers share one fetch. */
  private synchronized Optional<String> keys() {
    if (!Instant.now().isBefore(nextFetch)) {
      try {
        Keys keys = fetch();
        cached = Optional.of(keys);
        nextFetch = keys.read().plus(keys.kept());
      } catch (IOException e) {
        LOG.log(
            Level.WARNING, "Cannot fetch the issuer's signing keys (JWKS) from " + issuer + ".", e);
        Instant now = Instant.now();
        cached = cached.filter(old -> old.read().plus(MAX_STALE).isAfter(now));
        nextFetch = now.plus(RETRY_DELAY);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return cached.map(Keys::text);
  }

  private synchronized long maxAgeSeconds() {
    return Math.max(1, Duration.between(Instant.now(), nextFetch).toSeconds());
  }

  /** Applies the timeout to the whole response. A request's own timeout does not cover the body. */
  private Keys fetch() throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> asked =
        client()
            .sendAsync(
                HttpRequest.newBuilder(issuer).build(), HttpResponse.BodyHandlers.ofString());
    try {
      HttpResponse<String> answer = asked.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (answer.statusCode() != OK || answer.body().isBlank()) {
        throw new IOException("HTTP status " + answer.statusCode());
      }
      Matcher age = MAX_AGE.matcher(answer.headers().firstValue("Cache-Control").orElse(""));
      Duration kept = age.find() ? Duration.ofSeconds(Long.parseLong(age.group(1))) : CACHE_TTL;
      return new Keys(
          answer.body(), Instant.now(), kept.compareTo(CACHE_TTL) > 0 ? CACHE_TTL : kept);
    } catch (ExecutionException | TimeoutException e) {
      asked.cancel(true);
      throw new IOException("no response", e);
    }
  }

  /** Created lazily, after the application server has configured the trust store. */
  private HttpClient client() {
    HttpClient made = client;
    if (made == null) {
      made =
          HttpClient.newBuilder()
              .connectTimeout(TIMEOUT)
              .followRedirects(HttpClient.Redirect.NORMAL)
              .build();
      client = made;
    }
    return made;
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "issuer-keys");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
