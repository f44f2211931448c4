package org.candour.deploy.crawl;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Matches concrete paths to page routes. */
final class PageRouteMatcher {
  /** A route and the pattern of its paths. */
  private record RoutePattern(CrawlEndpoint route, Pattern paths, int written) {
    static RoutePattern of(CrawlEndpoint route) {
      String written = route.template().replaceAll("\\{[^/]+}", "");
      Pattern paths = Pattern.compile(route.template().replaceAll("\\{[^/]+}", "[^/]+"));
      return new RoutePattern(route, paths, written.length());
    }
  }

  private final List<CrawlEndpoint> all;
  private final List<RoutePattern> ways;
  private final Map<String, Optional<CrawlEndpoint>> found = new HashMap<>();

  PageRouteMatcher(List<CrawlEndpoint> all) {
    this.all = List.copyOf(all);
    ways = this.all.stream().map(RoutePattern::of).toList();
  }

  List<CrawlEndpoint> all() {
    return all;
  }

  /** Returns the route for a path. If several match, the one with the most literal text wins. */
  Optional<CrawlEndpoint> of(String method, String path) {
    return found.computeIfAbsent(
        method + " " + path,
        asked ->
            ways.stream()
                .filter(w -> w.route().method().equals(method) && w.paths().matcher(path).matches())
                .max(Comparator.comparingInt(RoutePattern::written))
                .map(RoutePattern::route));
  }
}
