package org.candour.config.command;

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
final class ServiceRequests {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int NOT_SIGNED_IN = 401;
  private static final int NOT_FOUND = 404;
  private static final int TOO_MANY = 429;
  private static final int FAILED = 500;
  private static final Set<Integer> AWAY = Set.of(502, 503, 504);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> service;
  private final PrintStream to;

  ServiceRequests(Map<String, String> service, PrintStream to) {
    this.service = service;
    this.to = to;
  }

  /** Thrown when the server refuses a request. The reasons have already been printed. */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    Refused(int status) {
      super("refused", null, false, false);
      this.status = status;
    }

    boolean notFound() {
      return status == NOT_FOUND;
    }
  }

  JsonNode ask(String method, String path, String type, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(address("/api" + path))
            .timeout(PATIENCE)
            .header("Authorization", "Bearer " + token())
            .header("Accept", "application/json")
            .header("Content-Type", type)
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    HttpResponse<byte[]> answer = send(request);
    JsonNode said = said(answer);
    if (answer.statusCode() >= 300) {
      to.println(words(said));
      for (JsonNode reason : said.path("reasons")) {
        to.println("  " + reason.path("says").asText() + " " + reason.path("remedy").asText());
      }
      if (said.path("reasons").findValuesAsText("field").contains("undoes")) {
        to.println("To undo it on purpose, add --undo.");
      }
      throw new Refused(answer.statusCode());
    }
    return said;
  }

  private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new Unreached(
          "Nobody answers at "
              + where()
              + ". Check that the service runs, and that CANDOUR_SERVICE is its address.",
          e);
    } catch (HttpTimeoutException e) {
      throw new Unreached(
          where() + " did not answer within " + PATIENCE.toMinutes() + " minutes. Try again later.",
          e);
    } catch (SSLException e) {
      throw new Unreached(
          "There is no safe connection to "
              + where()
              + ". Check that it is an address for https, and that this machine trusts its"
              + " certificate.",
          e);
    } catch (IOException e) {
      throw new Unreached(noService(), e);
    }
  }

  /**
   * Parses the response, throwing if it is not from Candour or reports an authentication, rate
   * limit or server error.
   */
  private JsonNode said(HttpResponse<byte[]> answer) throws Unreached {
    int status = answer.statusCode();
    Optional<JsonNode> said = json(answer.body());
    if (AWAY.contains(status)) {
      throw new Unreached(
          "The service at "
              + where()
              + " is starting, or is away for a moment. Try again in a minute.");
    }
    if (status == NOT_SIGNED_IN) {
      throw new Unreached(
          "The service does not take your token: it has ended, or is for another service. Get a new"
              + " one from your organisation's sign-in, and set CANDOUR_TOKEN to it.");
    }
    if (said.isEmpty() || (status >= 300 && !said.get().has("title"))) {
      throw new Unreached(noService());
    }
    if (status == TOO_MANY || status >= FAILED) {
      throw new Unreached(words(said.get()));
    }
    return said.get();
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

  private static String words(JsonNode problem) {
    return problem.path("title").asText() + ". " + problem.path("detail").asText();
  }

  private String noService() {
    return "What answers at "
        + where()
        + " is no Candour service, or has only just been started. Try again in a minute. If it"
        + " stays so, check CANDOUR_SERVICE.";
  }

  private URI address(String path) {
    try {
      URI uri = new URI(where() + path);
      if (Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
          && uri.getHost() != null) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // Reported below, like any other invalid URL.
    }
    throw new Unusable(
        "“"
            + where()
            + "” is no address of a service. Write CANDOUR_SERVICE with http:// or https://, such"
            + " as https://candour.example.org.");
  }

  private String where() {
    return known("address", "Set CANDOUR_SERVICE to the address of the service.")
        .replaceAll("/+$", "");
  }

  private String token() {
    String token = known("token", "Set CANDOUR_TOKEN to a token of your organisation's sign-in.");
    if (!token.matches("[!-~]+")) {
      throw new Unusable("CANDOUR_TOKEN has blanks or signs that no token has. Copy it again.");
    }
    return token;
  }

  private String known(String what, String otherwise) {
    return Optional.ofNullable(service.get(what))
        .map(String::strip)
        .filter(its -> !its.isEmpty())
        .orElseThrow(() -> new Unusable(otherwise));
  }
}
