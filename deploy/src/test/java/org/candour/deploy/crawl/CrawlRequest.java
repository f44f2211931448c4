package org.candour.deploy.crawl;

import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.disclosure.DisclosureGate;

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
    return sender.apply(
        body.startsWith("{")
            ? new CrawlRequest(
                operation,
                method,
                path,
                type,
                "{\"matchReason\": \"Test\", " + body.substring(1),
                headers)
            : new CrawlRequest(
                operation,
                method,
                path + (path.contains("?") ? "&" : "?") + "matchReason=Test",
                type,
                body,
                headers));
  }
}
