package org.candour.deploy.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** A REST API client that uses one token and validates every response against its schema. */
public final class TestApiClient {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final URI api;
  private final Optional<String> token;
  private final ServedOpenApiSchemas schemas;

  public TestApiClient(URI api, Optional<String> token, ServedOpenApiSchemas schemas) {
    this.api = api;
    this.token = token;
    this.schemas = schemas;
  }

  /** Returns a client that validates against the specification which this API serves. */
  public static TestApiClient of(URI api, String token) {
    return new TestApiClient(api, Optional.of(token), ServedOpenApiSchemas.at(api));
  }

  /** An HTTP response with its status, headers and parsed body. */
  public record ApiResponse(int status, HttpResponse<String> whole, JsonNode body) {
    public String header(String name) {
      return whole.headers().firstValue(name).orElse("");
    }

    /** Returns the reasons, one per line: the field, then the message. */
    public String reasons() {
      StringBuilder all = new StringBuilder();
      body.path("reasons")
          .forEach(
              r ->
                  all.append(r.path("field").asText("-"))
                      .append(": ")
                      .append(r.path("says").asText())
                      .append('\n'));
      return all.toString();
    }

    public ApiResponse expectStatus(int expected) {
      assertEquals(expected, status, () -> whole.uri() + "\n" + whole.body());
      return this;
    }
  }

  public ApiResponse get(String path, String schema) {
    ApiResponse answer = send(request(path).GET()).expectStatus(200);
    assertEquals(List.of(), schemas.validate(schema, answer.body()), path);
    return answer;
  }

  public ApiResponse get(String path) {
    return send(request(path).GET());
  }

  /** Sends a GET with alternating header names and values. */
  public ApiResponse getWith(String path, String... headers) {
    return send(request(path).headers(headers).GET());
  }

  /**
   * Sends a POST, optionally with alternating header names and values. The JSON may use single
   * quotation marks.
   */
  public ApiResponse post(String path, String json, String... headers) {
    HttpRequest.Builder request =
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    return send(request);
  }

  public ApiResponse postYaml(String path, String yaml) {
    return send(
        request(path)
            .header("Content-Type", "application/yaml")
            .POST(HttpRequest.BodyPublishers.ofString(yaml)));
  }

  public HttpRequest.Builder request(String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(api + path)).timeout(Duration.ofMinutes(1));
    token.ifPresent(t -> request.header("Authorization", "Bearer " + t));
    return request;
  }

  public ApiResponse send(HttpRequest.Builder request) {
    try {
      HttpResponse<String> answer = HTTP.send(request.build(), TestApiClient::text);
      ApiResponse read = new ApiResponse(answer.statusCode(), answer, body(answer));
      if (read.status() >= 400) {
        assertEquals("application/problem+json", read.header("Content-Type"), answer.body());
        assertEquals(List.of(), schemas.validate("Problem", read.body()), answer.body());
      }
      return read;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static HttpResponse.BodySubscriber<String> text(HttpResponse.ResponseInfo answer) {
    return answer.headers().allValues("Content-Encoding").contains("gzip")
        ? BodySubscribers.mapping(BodySubscribers.ofByteArray(), TestApiClient::unzipped)
        : HttpResponse.BodyHandlers.ofString().apply(answer);
  }

  private static String unzipped(byte[] sent) {
    try (InputStream text = new GZIPInputStream(new ByteArrayInputStream(sent))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode body(HttpResponse<String> answer) throws IOException {
    boolean json = answer.headers().firstValue("Content-Type").orElse("").contains("json");
    return json ? JSON.readTree(answer.body()) : JSON.createObjectNode();
  }
}
