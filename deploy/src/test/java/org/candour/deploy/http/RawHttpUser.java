package org.candour.deploy.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.launch.Http;
import org.candour.deploy.launch.Polling;

/**
 * A test client that reads pages and submits forms without a browser, and so can send arbitrary
 * requests.
 */
final class RawHttpUser {
  private static final Pattern TOKEN = Pattern.compile("name=\"csrf\" value=\"([0-9a-f]+)\"");

  private final URI service;
  private final Map<String, String> cookies = new LinkedHashMap<>();
  private String token = "";
  private String bearer = "";
  private boolean waits;

  RawHttpUser(URI service) {
    this.service = service;
  }

  /** Signs in as this demo user through the sign-in form. */
  static RawHttpUser signedIn(URI service, String person) {
    RawHttpUser caller = new RawHttpUser(service);
    caller.get("/sign-in");
    caller.bearer =
        retryingIfRateLimited(() -> caller.post("/sign-in/people/token", "person", person))
            .body()
            .strip();
    assertEquals(
        303, retryingIfRateLimited(() -> caller.post("/sign-in", "person", person)).status());
    // Signing in replaces the CSRF token, and a busy service may refuse the page with the new one.
    Polling.until("a page is served", () -> caller.get("/accessibility").status() == 200);
    return caller;
  }

  /** Returns another client in the same session. */
  RawHttpUser copy() {
    RawHttpUser copy = new RawHttpUser(service);
    copy.cookies.putAll(cookies);
    copy.token = token;
    copy.bearer = bearer;
    return copy;
  }

  /** Returns the bearer token that the demo issues to API clients. */
  String bearer() {
    return bearer;
  }

  /** Makes this client wait out the rate limits that other tests have used up. */
  RawHttpUser waitingForRateLimits() {
    waits = true;
    return this;
  }

  /** Repeats a request for as long as it is rate limited. */
  static RawHttpResponse retryingIfRateLimited(Supplier<RawHttpResponse> request) {
    return Polling.until(
        "the rate limit allows it", request::get, response -> response.status() != 429);
  }

  private RawHttpResponse exchange(String head, String body) {
    Supplier<RawHttpResponse> request = () -> RawHttpResponse.send(service, head, body);
    return waits ? retryingIfRateLimited(request) : request.get();
  }

  RawHttpResponse get(String path, String... headers) {
    return send("GET " + path + " HTTP/1.1" + lines(headers), "");
  }

  /** Posts a form with the CSRF token of the last page that had one. */
  RawHttpResponse post(String path, String... fields) {
    List<String> all = new ArrayList<>(List.of("csrf", token));
    all.addAll(List.of(fields));
    return postBody(path, Http.encode(all));
  }

  /** Posts this exact form body. */
  RawHttpResponse postBody(String path, String body, String... headers) {
    return send(
        "POST "
            + path
            + " HTTP/1.1\nContent-Type: application/x-www-form-urlencoded"
            + lines(headers),
        body);
  }

  /** Sends a REST API request as the same user. */
  RawHttpResponse api(String method, String path, String json, String... headers) {
    String type = json.isEmpty() ? "" : "\nContent-Type: application/json";
    return withToken(method + " /api" + path, type + lines(headers), json.replace('\'', '"'));
  }

  /** Sends this exact body with the bearer token. Each header begins with a line break. */
  RawHttpResponse withToken(String request, String headers, String body) {
    return exchange(request + " HTTP/1.1\nAuthorization: Bearer " + bearer + headers, body);
  }

  /** Posts a multipart body whose boundary is x. */
  RawHttpResponse postParts(String path, String body, String... headers) {
    String type = "\nContent-Type: multipart/form-data; boundary=x";
    return send("POST " + path + " HTTP/1.1" + type + lines(headers), body);
  }

  /** Returns a part for each name and value. */
  static String parts(String... fields) {
    String part = "--x\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
    return part.repeat(fields.length / 2).formatted((Object[]) fields);
  }

  /** Returns a file's part, without an end. */
  static String filePart(String name, String content) {
    return "--x\r\nContent-Disposition: form-data; name=\"files\"; filename=\"%s\"\r\n\r\n%s"
        .formatted(name, content);
  }

  /** Returns the line to append to a request's head, or nothing if there are no cookies. */
  String cookieHeader() {
    StringBuilder jar = new StringBuilder();
    cookies.forEach((name, value) -> jar.append(name).append('=').append(value).append("; "));
    return jar.isEmpty() ? "" : "\nCookie: " + jar;
  }

  RawHttpResponse send(String head, String body) {
    RawHttpResponse answer = exchange(head + cookieHeader(), body);
    for (String set : answer.all("Set-Cookie")) {
      String[] pair = set.split(";", -1)[0].split("=", 2);
      cookies.put(pair[0], pair[1]);
    }
    Matcher shown = TOKEN.matcher(answer.body());
    token = shown.find() ? shown.group(1) : token;
    return answer;
  }

  String token() {
    return token;
  }

  private static String lines(String... headers) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < headers.length; i += 2) {
      lines.append('\n').append(headers[i]).append(": ").append(headers[i + 1]);
    }
    return lines.toString();
  }
}
