package org.candour.deploy.crawl;

import java.util.Map;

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
}
