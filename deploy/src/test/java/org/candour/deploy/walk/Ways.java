package org.candour.deploy.walk;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Matches concrete paths to page routes. */
final class Ways {
  /** A route and the pattern of its paths. */
  private record Way(Asked route, Pattern paths, int written) {
    static Way of(Asked route) {
      String written = route.template().replaceAll("\\{[^/]+}", "");
      Pattern paths = Pattern.compile(route.template().replaceAll("\\{[^/]+}", "[^/]+"));
      return new Way(route, paths, written.length());
    }
  }

  private final List<Asked> all;
  private final List<Way> ways;
  private final Map<String, Optional<Asked>> found = new HashMap<>();

  Ways(List<Asked> all) {
    this.all = List.copyOf(all);
    ways = this.all.stream().map(Way::of).toList();
  }

  List<Asked> all() {
    return all;
  }

  /** Returns the route for a path. If several match, the one with the most literal text wins. */
  Optional<Asked> of(String method, String path) {
    return found.computeIfAbsent(
        method + " " + path,
        asked ->
            ways.stream()
                .filter(w -> w.route().method().equals(method) && w.paths().matcher(path).matches())
                .max(Comparator.comparingInt(Way::written))
                .map(Way::route));
  }
}
