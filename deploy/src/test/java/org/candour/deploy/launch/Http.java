package org.candour.deploy.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.deploy.launch.Unchecked.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;

/** Plain HTTP requests. Headers are names and values in turn, and no redirect is followed. */
public final class Http {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  private Http() {}

  public static HttpResponse<String> get(URI url, String... headers) {
    return send(HttpRequest.newBuilder(url).timeout(Duration.ofMinutes(5)), headers);
  }

  /** Begins a request that posts these encoded fields. */
  public static HttpRequest.Builder form(String fields) {
    return HttpRequest.newBuilder()
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(fields));
  }

  public static HttpResponse<String> postForm(URI url, String fields, String... headers) {
    return send(form(fields).uri(url), headers);
  }

  public static HttpResponse<String> send(HttpRequest.Builder request, String... headers) {
    HttpRequest whole = (headers.length == 0 ? request : request.headers(headers)).build();
    return unchecked(() -> CLIENT.send(whole, HttpResponse.BodyHandlers.ofString()));
  }

  /** Returns a response's first header with this name, or else an empty string. */
  public static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  /** Encodes the fields of a form, which are names and values in turn. */
  public static String encode(List<String> fields) {
    StringJoiner form = new StringJoiner("&");
    for (int i = 0; i < fields.size(); i += 2) {
      form.add(
          URLEncoder.encode(fields.get(i), UTF_8)
              + "="
              + URLEncoder.encode(fields.get(i + 1), UTF_8));
    }
    return form.toString();
  }

  public static JsonNode json(String text) {
    return unchecked(() -> JSON.readTree(text));
  }
}
