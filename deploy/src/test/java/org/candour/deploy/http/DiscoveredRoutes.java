package org.candour.deploy.http;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Every endpoint of an application, found by reflection so that security tests cover new endpoints
 * automatically.
 */
record DiscoveredRoutes(List<Route> all) {
  private static final Pattern PART =
      Pattern.compile("\\{\\s*([A-Za-z]+)\\s*(?::\\s*((?:[^{}]|\\{[^}]*\\})*))?\\}");
  private static final Pattern ALTERNATIVES = Pattern.compile("([a-z-]+)(?:\\|[a-z-]+)+");

  /** An HTTP method and path, with its query parameters. */
  record Route(String verb, String path, List<String> query) {
    /** Fills in the path parameters, and fails if one is missing. */
    String with(Map<String, String> parts) {
      return PART.matcher(path).replaceAll(found -> Matcher.quoteReplacement(value(found, parts)));
    }

    /** A parameter that lists its values, such as {@code {form: book|check}}, takes the first. */
    private static String value(MatchResult part, Map<String, String> parts) {
      Matcher listed = ALTERNATIVES.matcher(Objects.toString(part.group(2), ""));
      return listed.matches()
          ? listed.group(1)
          : Optional.ofNullable(parts.get(part.group(1)))
              .orElseThrow(() -> new AssertionError("Give a value for {" + part.group(1) + "}"));
    }

    @Override
    public String toString() {
      return verb + " " + path;
    }
  }

  /** Discovers the routes of this application under this base path. */
  static DiscoveredRoutes of(Application application, String below) {
    return new DiscoveredRoutes(
        application.getClasses().stream()
            .filter(type -> type.isAnnotationPresent(Path.class))
            .flatMap(type -> Arrays.stream(type.getMethods()).flatMap(m -> of(type, m, below)))
            .toList());
  }

  private static Stream<Route> of(Class<?> type, Method method, String below) {
    return Arrays.stream(method.getAnnotations())
        .flatMap(a -> Stream.ofNullable(a.annotationType().getAnnotation(HttpMethod.class)))
        .map(verb -> new Route(verb.value(), path(type, method, below), query(type, method)));
  }

  private static String path(Class<?> type, Method method, String below) {
    return Stream.of(type.getAnnotation(Path.class), method.getAnnotation(Path.class))
        .filter(Objects::nonNull)
        .map(Path::value)
        .filter(part -> !part.isEmpty())
        .reduce(below, (path, part) -> path + "/" + part);
  }

  private static List<String> query(Class<?> type, Method method) {
    Stream<QueryParam> ofMethod =
        Arrays.stream(method.getParameterAnnotations())
            .flatMap(Arrays::stream)
            .filter(QueryParam.class::isInstance)
            .map(QueryParam.class::cast);
    Stream<QueryParam> ofFields =
        Stream.of(type, type.getSuperclass())
            .flatMap(part -> Arrays.stream(part.getDeclaredFields()))
            .flatMap(f -> Stream.ofNullable(f.getAnnotation(QueryParam.class)));
    return Stream.concat(ofMethod, ofFields).map(QueryParam::value).distinct().toList();
  }

  /** Returns the routes with this HTTP method. */
  Stream<Route> by(String verb) {
    return all.stream().filter(route -> route.verb().equals(verb));
  }
}
