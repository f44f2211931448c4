package org.candour.deploy.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated REST API user. Of every twenty requests, nine read a case, six read the work list,
 * three list meetings and two record an entry.
 */
final class SimulatedApiUser {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MIX = "cwcmcwcecwmcwcecwcmw";

  private final HttpClient http;
  private final URI service;
  private final String token;
  private final String partnership;
  private final List<String> cases = new ArrayList<>();
  private final List<String> entries = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private boolean records;
  private int turn;

  SimulatedApiUser(HttpClient http, URI service, String token, String partnership, int turn) {
    this.http = http;
    this.service = service;
    this.token = token;
    this.partnership = partnership;
    this.turn = turn;
  }

  /**
   * Discovers the cases before measurement starts. Skips those that show this user no facts because
   * of an outstanding declaration. A scrutineer cannot record facts and reads the case instead.
   */
  void discoverCases() throws IOException, InterruptedException {
    for (JsonNode row : ask("/cases").path("cases")) {
      String casePath = "/cases/" + row.path("reference").asText();
      JsonNode facts = ask(casePath).path("facts");
      if (!facts.isEmpty()) {
        cases.add(casePath);
        entries.add(factEntry(facts));
      }
    }
    records = !cases.isEmpty() && http.send(entry(0), BodyHandlers.ofString()).statusCode() == 200;
  }

  private JsonNode ask(String path) throws IOException, InterruptedException {
    return JSON.readTree(http.send(request(path).GET().build(), BodyHandlers.ofString()).body());
  }

  /** Builds an entry that repeats a known fact of the case. */
  private static String factEntry(JsonNode facts) {
    JsonNode otherFact = facts.get(0);
    for (JsonNode fact : facts) {
      otherFact = fact.path("value").isBoolean() ? fact : otherFact;
    }
    return "{\"do\": \"record-facts\", \"facts\": {\""
        + otherFact.path("id").asText()
        + "\": "
        + otherFact.path("value")
        + "}}";
  }

  /** Sends this many requests in sequence and returns their latencies in milliseconds. */
  double[] sendRequests(int requests) throws IOException, InterruptedException {
    double[] millis = new double[requests];
    for (int i = 0; i < requests; i++) {
      HttpRequest request = next();
      long begin = System.nanoTime();
      HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
      millis[i] = (System.nanoTime() - begin) / 1e6;
      if (answer.statusCode() != 200 && answer.statusCode() != 201) {
        errors.add(request.uri() + " " + answer.statusCode() + " " + answer.body());
      }
    }
    return millis;
  }

  /** Returns the unexpected responses. */
  List<String> failures() {
    return errors;
  }

  private HttpRequest next() {
    char what = cases.isEmpty() ? 'w' : MIX.charAt(turn++ % MIX.length());
    int caseIndex = cases.isEmpty() ? 0 : turn % cases.size();
    return switch (what) {
      case 'c' -> request(cases.get(caseIndex)).GET().build();
      case 'w' -> request("/work").GET().build();
      case 'm' -> request("/meetings").GET().build();
      default -> records ? entry(caseIndex) : request(cases.get(caseIndex)).GET().build();
    };
  }

  private HttpRequest entry(int caseIndex) {
    return request(cases.get(caseIndex) + "/entries")
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(entries.get(caseIndex)))
        .build();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(service.resolve("/api/partnerships/" + partnership + path))
        .timeout(Duration.ofMinutes(1))
        .header("Authorization", "Bearer " + token);
  }
}
