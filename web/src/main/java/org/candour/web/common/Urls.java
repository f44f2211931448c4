package org.candour.web.common;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.candour.application.common.request.Caller;

/** Builds and checks page URLs. HTML escaping does not make a URL safe, so that is done here. */
public final class Urls {
  private static final Pattern LOCAL_PATH =
      Pattern.compile("/([A-Za-z0-9_.~-]+(/[A-Za-z0-9_.~-]+)*)?");

  private Urls() {}

  /** Whether this is a plain local path, and so a safe redirect target. */
  public static boolean isLocalPath(String path) {
    return LOCAL_PATH.matcher(path).matches();
  }

  /** Builds a path from segments, percent-encoding each. */
  public static String of(String... segments) {
    StringBuilder path = new StringBuilder();
    for (String segment : segments) {
      path.append('/').append(encode(segment));
    }
    return path.toString();
  }

  /** Builds a path below the caller's partnership. */
  public static String inPartnership(Caller caller, String... segments) {
    return of("p", caller.user().partnership().value()) + of(segments);
  }

  /** Percent-encodes a query value or path segment. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
