package org.candour.deploy.benchmark.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.deploy.launch.Unchecked.unchecked;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.candour.deploy.launch.Http;
import org.jsoup.Jsoup;

/** Sends requests that must succeed within a time limit. */
record Client(HttpClient http, URI service) {
  static final Duration TIME_LIMIT = Duration.ofSeconds(60);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MOST_TRIES = 30;
  private static final int LONGEST_QUOTATION = 400;

  static Client of(URI service) {
    return new Client(
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), service);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(service.resolve(path));
  }

  /** Waits whenever a rate limit asks for that, which takes almost no processor time. */
  HttpResponse<byte[]> send(HttpRequest request) {
    HttpResponse<byte[]> response = sendOnce(request);
    for (int tries = 1; response.statusCode() == TOO_MANY_REQUESTS && tries < MOST_TRIES; tries++) {
      pause(Duration.ofSeconds(response.headers().firstValueAsLong("Retry-After").orElse(1)));
      response = sendOnce(request);
    }
    if (response.statusCode() >= 400) {
      throw new IllegalStateException(
          "%s got %d: %s".formatted(describe(request), response.statusCode(), reason(response)));
    }
    return response;
  }

  /** The request's own timeout would not cover a body that is streamed. */
  private HttpResponse<byte[]> sendOnce(HttpRequest request) {
    CompletableFuture<HttpResponse<byte[]>> response =
        http.sendAsync(request, BodyHandlers.ofByteArray());
    return unchecked(
        () -> {
          try {
            return response.get(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
          } catch (TimeoutException e) {
            response.cancel(true);
            throw new IllegalStateException(
                "%s took over %d s".formatted(describe(request), TIME_LIMIT.toSeconds()), e);
          }
        });
  }

  static void pause(Duration length) {
    unchecked(
        () -> {
          TimeUnit.NANOSECONDS.sleep(length.toNanos());
          return length;
        });
  }

  private static String describe(HttpRequest request) {
    return request.method() + " " + request.uri().getPath();
  }

  private static String reason(HttpResponse<byte[]> response) {
    String body = new String(response.body(), UTF_8);
    String text =
        Http.header(response, "Content-Type").startsWith("text/html")
            ? Jsoup.parse(body).select("main").text()
            : body;
    return text.substring(0, Math.min(LONGEST_QUOTATION, text.length()));
  }
}
