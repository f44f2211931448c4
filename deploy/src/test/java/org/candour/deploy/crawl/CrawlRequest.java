package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.deploy.launch.Http;

/**
 * A request that is ready to send.
 *
 * @param operation the operation or route it is for
 */
record CrawlRequest(
    String operation,
    String method,
    String path,
    String type,
    String body,
    Map<String, String> headers) {
  CrawlRequest {
    headers = Map.copyOf(headers);
  }

  static CrawlRequest get(String operation, String path) {
    return new CrawlRequest(operation, "GET", path, "", "", Map.of());
  }

  static CrawlRequest json(String operation, String path, String body) {
    return new CrawlRequest(operation, "POST", path, "application/json", body, Map.of());
  }

  static CrawlRequest upload(String path, String content) {
    return new CrawlRequest("upload", "POST", path, "application/octet-stream", content, Map.of());
  }

  boolean isApiRequest() {
    return path.startsWith("/api/");
  }

  /** Checks whether the request contains this text, in which case echoing it leaks nothing. */
  boolean contains(String text) {
    String sent = path + "\n" + body;
    return sent.contains(text)
        || headers.containsValue(text)
        || sent.contains(CrawlEndpoint.encoded(text));
  }

  @Override
  public String toString() {
    return method + " " + path + (body.isEmpty() ? "" : " " + body);
  }

  /** Sends it, and again with a reason if the disclosure check matches the marker words in it. */
  CrawlResponse sendConfirming(Function<CrawlRequest, CrawlResponse> sender) {
    CrawlResponse response = sender.apply(this);
    if (response.isSuccessful() || !response.body().contains(DisclosureGate.REMEDY)) {
      return response;
    }
    boolean json = body.startsWith("{");
    String url = json ? path : path + (path.contains("?") ? "&" : "?") + "matchReason=Test";
    String confirmed = json ? "{\"matchReason\": \"Test\", " + body.substring(1) : body;
    return sender.apply(new CrawlRequest(operation, method, url, type, confirmed, headers));
  }

  /** Returns the JSON of its response, which must be successful. */
  JsonNode parse(CrawlResponse response) {
    if (!response.isSuccessful()) {
      throw new IllegalStateException(this + "\n" + response);
    }
    return Http.json(response.body());
  }
}
