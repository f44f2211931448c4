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
          "Cannot connect to "
              + baseUrl()
              + ". Check that the service is running and that CANDOUR_SERVICE is its URL.",
          e);
    } catch (HttpTimeoutException e) {
      throw new ServerUnreachableException(
          baseUrl()
              + " did not respond within "
              + TIMEOUT.toMinutes()
              + " minutes. Try again later.",
          e);
    } catch (SSLException e) {
      throw new ServerUnreachableException(
          "Cannot establish a TLS connection to "
              + baseUrl()
              + ". Check that the URL serves HTTPS and that this machine trusts its certificate.",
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
              + " is starting or temporarily unavailable. Try again in a minute.");
    }
    if (status == NOT_SIGNED_IN) {
      throw new ServerUnreachableException(
          "The service rejected your token: it has expired or is for another"
              + " service. Get a new one from your identity provider and set CANDOUR_TOKEN to it.");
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
      throw new IllegalStateException("Cannot read the response body", e);
    }
  }

  private static String problemMessage(JsonNode problem) {
    return problem.path("title").asText() + ". " + problem.path("detail").asText();
  }

  private String notCandourMessage() {
    return "The server at "
        + baseUrl()
        + " is not a Candour service, or is still starting. Try again in a minute."
        + " If this persists, check CANDOUR_SERVICE.";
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
            + "” is not a valid service URL. CANDOUR_SERVICE must start with http://"
            + " or https://, such as https://candour.example.org.");
  }

  private String baseUrl() {
    return requireSetting("address", "Set CANDOUR_SERVICE to the URL of the service.")
        .replaceAll("/+$", "");
  }

  private String token() {
    String token =
        requireSetting(
            "token", "Set CANDOUR_TOKEN to an access token from your identity provider.");
    if (!token.matches("[!-~]+")) {
      throw new UsageException(
          "CANDOUR_TOKEN contains spaces or invalid characters. Copy it again.");
    }
    return token;
  }

  private String requireSetting(String name, String otherwise) {
    return Optional.ofNullable(service.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> new UsageException(otherwise));
  }
}
