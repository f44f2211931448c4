package org.candour.deploy.walk;

import java.util.Map;

/**
 * A request that is ready to send.
 *
 * @param what the operation or route it is for
 */
record Ask(
    String what,
    String method,
    String path,
    String type,
    String body,
    Map<String, String> headers) {
  Ask {
    headers = Map.copyOf(headers);
  }

  boolean ofInterface() {
    return path.startsWith("/api/");
  }

  /** Checks whether the request contains this text, in which case echoing it leaks nothing. */
  boolean says(String text) {
    String sent = path + "\n" + body;
    return sent.contains(text) || headers.containsValue(text) || sent.contains(Asked.encoded(text));
  }

  @Override
  public String toString() {
    return method + " " + path + (body.isEmpty() ? "" : " " + body);
  }
}
