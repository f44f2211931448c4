package org.candour.deploy.crawl;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An endpoint to crawl: an OpenAPI operation with one variant of its body, or a page route.
 *
 * @param template the path with its parameters in braces
 * @param query the query parameters
 * @param headers the header parameters
 * @param sends the template of its body
 * @param open whether it is available without signing in
 */
record CrawlEndpoint(
    String what,
    String method,
    String template,
    List<String> query,
    List<String> headers,
    BodyTemplate sends,
    boolean open) {
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

  /** The query parameters that are left out if they have no value: a cursor and a number. */
  private static final Set<String> NEVER_EMPTY = Set.of("since", "version");

  /** A template for a request body. */
  interface BodyTemplate {
    /** The empty body. */
    BodyTemplate NOTHING = new FixedBody("", "");

    String type();

    /**
     * Builds the body.
     *
     * @param besides the optional fields to include
     */
    String body(CrawlValues values, Set<String> besides);
  }

  /** A body that takes no values. */
  record FixedBody(String type, String content) implements BodyTemplate {
    @Override
    public String body(CrawlValues values, Set<String> besides) {
      return content;
    }
  }

  CrawlEndpoint {
    query = List.copyOf(query);
    headers = List.copyOf(headers);
  }

  CrawlEndpoint taking(List<String> parameters, BodyTemplate body) {
    return new CrawlEndpoint(what, method, template, parameters, headers, body, open);
  }

  /** Returns the names of the path parameters, in order. */
  Set<String> path() {
    Set<String> names = new LinkedHashSet<>();
    PARAMETER.matcher(template).results().forEach(name -> names.add(name.group(1)));
    return names;
  }

  /**
   * Builds a request from one set of values for the path, query and headers, and another for the
   * body.
   */
  CrawlRequest with(CrawlValues address, CrawlValues body, Set<String> besides) {
    Map<String, String> sent = new LinkedHashMap<>();
    for (String header : headers) {
      if (address.knows(what, header)) {
        sent.put(header, address.of(what, header));
      }
    }
    return new CrawlRequest(
        what, method, url(address), sends.type(), sends.body(body, besides), sent);
  }

  /** Builds a request that uses the same values throughout. */
  CrawlRequest with(CrawlValues values) {
    return with(values, values, Set.of());
  }

  private String url(CrawlValues values) {
    String path =
        PARAMETER.matcher(template).replaceAll(name -> encoded(values.of(what, name.group(1))));
    List<String> asked = new ArrayList<>();
    for (String name : query) {
      String value = values.of(what, name);
      if (!value.isEmpty() || !NEVER_EMPTY.contains(name)) {
        asked.add(name + "=" + encoded(value));
      }
    }
    return asked.isEmpty() ? path : path + "?" + String.join("&", asked);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
