package org.candour.deploy.crawl;

import jakarta.ws.rs.HttpMethod;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.deploy.http.DiscoveredRoutes;
import org.candour.web.WebApplication;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicPage;

/** Discovers the page routes from their controller classes. */
final class PageRouteScanner {
  /** Matches a path parameter with a pattern, such as {@code {place: \\d{1,9}}}. */
  private static final Pattern SHAPE = Pattern.compile("\\{(\\w+):(?:[^{}]|\\{[^{}]*})*}");

  private static final Pattern CHOICE = Pattern.compile("\\{\\w+: *([a-z-]+(?:\\|[a-z-]+)+)}");

  private PageRouteScanner() {}

  /** Returns a separate route for each literal alternative that a path lists. */
  static List<CrawlEndpoint> ofPages() {
    return DiscoveredRoutes.of(new WebApplication(), "").all().stream()
        .flatMap(route -> expandAlternatives(route.path()).map(path -> endpoint(route, path)))
        .sorted(Comparator.comparing(CrawlEndpoint::what))
        .toList();
  }

  private static CrawlEndpoint endpoint(DiscoveredRoutes.Route route, String path) {
    String template = ("/" + path).replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    Set<String> query = new TreeSet<>(route.query());
    if (template.startsWith("/p/")
        && route.fields().anyMatch(field -> field.getType() == PageResponses.class)) {
      query.add("kept"); // every partnership page accepts it
    }
    return new CrawlEndpoint(
        route.verb() + " " + template,
        route.verb(),
        template,
        route.verb().equals(HttpMethod.GET) ? List.copyOf(query) : List.of(),
        List.of(),
        CrawlEndpoint.BodyTemplate.NOTHING,
        route.method().getDeclaringClass().isAnnotationPresent(PublicPage.class)
            || route.method().isAnnotationPresent(PublicPage.class));
  }

  /** Expands alternatives: {@code {form: chair|invite}} gives two paths. */
  private static Stream<String> expandAlternatives(String template) {
    Matcher choice = CHOICE.matcher(template);
    return choice.find()
        ? Arrays.stream(choice.group(1).split("\\|", -1))
            .flatMap(word -> expandAlternatives(choice.replaceFirst(word)))
        : Stream.of(SHAPE.matcher(template).replaceAll("{$1}"));
  }
}
