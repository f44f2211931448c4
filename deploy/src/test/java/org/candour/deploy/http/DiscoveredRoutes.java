package org.candour.deploy.http;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Every endpoint of an application, found by reflection so that security tests cover new endpoints
 * automatically.
 */
public record DiscoveredRoutes(List<Route> all) {
  private static final Pattern PART =
      Pattern.compile("\\{\\s*([A-Za-z]+)\\s*(?::\\s*((?:[^{}]|\\{[^}]*\\})*))?\\}");
  private static final Pattern ALTERNATIVES = Pattern.compile("([a-z-]+)(?:\\|[a-z-]+)+");

  /** An HTTP method and path, with the Java method that serves it. */
  public record Route(String verb, String path, Class<?> type, Method method) {
    /** Returns the fields of its class, including those that it inherits. */
    public Stream<Field> fields() {
      return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
          .flatMap(part -> Arrays.stream(part.getDeclaredFields()));
    }

    public List<String> query() {
      return Stream.<AnnotatedElement>concat(Arrays.stream(method.getParameters()), fields())
          .flatMap(part -> Stream.ofNullable(part.getAnnotation(QueryParam.class)))
          .map(QueryParam::value)
          .distinct()
          .toList();
    }

    /** Fills in the path parameters, with x for any that is not given and has no pattern. */
    String with(Map<String, String> parts) {
      return PART.matcher(path).replaceAll(found -> Matcher.quoteReplacement(value(found, parts)));
    }

    /** A parameter that lists its values, such as {@code {form: book|check}}, takes the first. */
    private static String value(MatchResult part, Map<String, String> parts) {
      Matcher listed = ALTERNATIVES.matcher(Objects.toString(part.group(2), ""));
      if (listed.matches()) {
        return listed.group(1);
      }
      if (part.group(2) != null && !parts.containsKey(part.group(1))) {
        throw new AssertionError("Give a value for " + part.group());
      }
      return parts.getOrDefault(part.group(1), "x");
    }

    @Override
    public String toString() {
      return verb + " " + path;
    }
  }

  /** Discovers the routes of this application under this base path. */
  public static DiscoveredRoutes of(Application application, String below) {
    return new DiscoveredRoutes(
        application.getClasses().stream()
            .filter(type -> type.isAnnotationPresent(Path.class))
            .flatMap(type -> Arrays.stream(type.getMethods()).flatMap(m -> of(type, m, below)))
            .toList());
  }

  private static Stream<Route> of(Class<?> type, Method method, String below) {
    return Arrays.stream(method.getAnnotations())
        .flatMap(a -> Stream.ofNullable(a.annotationType().getAnnotation(HttpMethod.class)))
        .map(verb -> new Route(verb.value(), path(type, method, below), type, method));
  }

  private static String path(Class<?> type, Method method, String below) {
    return Stream.of(type.getAnnotation(Path.class), method.getAnnotation(Path.class))
        .filter(Objects::nonNull)
        .map(Path::value)
        .filter(part -> !part.isEmpty())
        .reduce(below, (path, part) -> path + "/" + part);
  }

  /** Returns the routes with this HTTP method. */
  Stream<Route> by(String verb) {
    return all.stream().filter(route -> route.verb().equals(verb));
  }
}
