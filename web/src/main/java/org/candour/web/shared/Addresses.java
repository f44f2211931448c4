package org.candour.web.shared;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Builds and checks page URLs. HTML escaping does not make a URL safe, so that is done here. */
public final class Addresses {
  private static final Pattern OWN = Pattern.compile("/([A-Za-z0-9_.~-]+(/[A-Za-z0-9_.~-]+)*)?");

  private Addresses() {}

  /** Whether this is a plain local path, and so a safe redirect target. */
  public static boolean own(String path) {
    return OWN.matcher(path).matches();
  }

  /** Builds a path from segments, percent-encoding each. */
  public static String of(String... segments) {
    StringBuilder path = new StringBuilder();
    for (String segment : segments) {
      path.append('/').append(encoded(segment));
    }
    return path.toString();
  }

  /** Percent-encodes a query value or path segment. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
