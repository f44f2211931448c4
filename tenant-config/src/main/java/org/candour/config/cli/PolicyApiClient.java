package org.candour.config.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Calls a Candour server's REST API and turns failures into messages for the command-line user. */
final class PolicyApiClient {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int NOT_SIGNED_IN = 401;
  private static final int NOT_FOUND = 404;
  private static final int TOO_MANY = 429;
  private static final int FAILED = 500;
  private static final Set<Integer> UNAVAILABLE = Set.of(502, 503, 504);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> service;
  private final PrintStream to;

  PolicyApiClient(Map<String, String> service, PrintStream to) {
    this.service = service;
    this.to = to;
  }

  /** Thrown when the server refuses a request. The reasons have already been printed. */
  static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    RefusedException(int status) {
      super("refused", null, false, false);
      this.status = status;
    }

    boolean notFound() {
      return status == NOT_FOUND;
    }
  }

  JsonNode call(String method, String path, String type, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uriFor("/api" + path))
            .timeout(TIMEOUT)
            .header("Authorization", "Bearer " + token())
            .header("Accept", "application/json")
            .header("Content-Type", type)
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    HttpResponse<byte[]> response = send(request);
    JsonNode responseBody = parseResponse(response);
    if (response.statusCode() >= 300) {
      to.println(problemMessage(responseBody));
      for (JsonNode reason : responseBody.path("reasons")) {
        to.println("  " + reason.path("says").asText() + " " + reason.path("remedy").asText());
      }
      if (responseBody.path("reasons").findValuesAsText("field").contains("undoes")) {
        to.println("To undo it on purpose, add --undo.");
      }
      throw new RefusedException(response.statusCode());
    }
    return responseBody;
  }

  private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new ServerUnreachableException(
          "Nobody answers at "
              + baseUrl()
              + ". Check that the service runs, and that CANDOUR_SERVICE is its address.",
          e);
    } catch (HttpTimeoutException e) {
      throw new ServerUnreachableException(
          baseUrl()
              + " did not answer within "
              + TIMEOUT.toMinutes()
              + " minutes. Try again later.",
          e);
    } catch (SSLException e) {
      throw new ServerUnreachableException(
          "There is no safe connection to "
              + baseUrl()
              + ". Check that it is an address for https, and that this machine trusts its"
              + " certificate.",
          e);
    } catch (IOException e) {
      throw new ServerUnreachableException(notCandourMessage(), e);
    }
  }

  /**
   * Parses the response, throwing if it is not from Candour or reports an authentication, rate
   * limit or server error.
   */
  private JsonNode parseResponse(HttpResponse<byte[]> response) throws ServerUnreachableException {
    int status = response.statusCode();
    Optional<JsonNode> responseBody = json(response.body());
    if (UNAVAILABLE.contains(status)) {
      throw new ServerUnreachableException(
          "The service at "
              + baseUrl()
              + " is starting, or is away for a moment. Try again in a minute.");
    }
    if (status == NOT_SIGNED_IN) {
      throw new ServerUnreachableException(
          "The service does not take your token: it has ended, or is for another service. Get a new"
              + " one from your organisation's sign-in, and set CANDOUR_TOKEN to it.");
    }
    if (responseBody.isEmpty() || (status >= 300 && !responseBody.get().has("title"))) {
      throw new ServerUnreachableException(notCandourMessage());
    }
    if (status == TOO_MANY || status >= FAILED) {
      throw new ServerUnreachableException(problemMessage(responseBody.get()));
    }
    return responseBody.get();
  }

  private static Optional<JsonNode> json(byte[] body) {
    try {
      return Optional.of(JSON.readTree(body)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new IllegalStateException("bytes can always be read", e);
    }
  }

  private static String problemMessage(JsonNode problem) {
    return problem.path("title").asText() + ". " + problem.path("detail").asText();
  }

  private String notCandourMessage() {
    return "What answers at "
        + baseUrl()
        + " is no Candour service, or has only just been started. Try again in a minute. If it"
        + " stays so, check CANDOUR_SERVICE.";
  }

  private URI uriFor(String path) {
    try {
      URI uri = new URI(baseUrl() + path);
      if (Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
          && uri.getHost() != null) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // Reported below, like any other invalid URL.
    }
    throw new UsageException(
        "“"
            + baseUrl()
            + "” is no address of a service. Write CANDOUR_SERVICE with http:// or https://, such"
            + " as https://candour.example.org.");
  }

  private String baseUrl() {
    return requireSetting("address", "Set CANDOUR_SERVICE to the address of the service.")
        .replaceAll("/+$", "");
  }

  private String token() {
    String token =
        requireSetting("token", "Set CANDOUR_TOKEN to a token of your organisation's sign-in.");
    if (!token.matches("[!-~]+")) {
      throw new UsageException(
          "CANDOUR_TOKEN has blanks or signs that no token has. Copy it again.");
    }
    return token;
  }

  private String requireSetting(String what, String otherwise) {
    return Optional.ofNullable(service.get(what))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> new UsageException(otherwise));
  }
}
