package org.candour.deploy.crawl;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.web.WebApplication;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicPage;

/** Discovers the page routes from their controller classes. */
final class PageRouteScanner {
  /** Matches a path parameter with a pattern, such as {@code {place: \\d{1,9}}}. */
  private static final Pattern SHAPE = Pattern.compile("\\{(\\w+):(?:[^{}]|\\{[^{}]*})*}");

  private static final Pattern CHOICE = Pattern.compile("\\{\\w+: *([a-z-]+(?:\\|[a-z-]+)+)}");

  private PageRouteScanner() {}

  static List<CrawlEndpoint> ofPages() {
    List<CrawlEndpoint> all = new ArrayList<>();
    Application pages = new WebApplication();
    for (Class<?> type : pages.getClasses()) {
      if (type.isAnnotationPresent(Path.class)) {
        for (Method method : type.getMethods()) { // including inherited methods
          verb(method).forEach(verb -> all.addAll(routes(type, method, verb)));
        }
      }
    }
    all.sort(Comparator.comparing(CrawlEndpoint::what));
    return all;
  }

  /** Returns a separate route for each literal alternative that the path lists. */
  private static List<CrawlEndpoint> routes(Class<?> type, Method method, String verb) {
    return expandAlternatives(join(path(type), path(method)))
        .map(
            template ->
                new CrawlEndpoint(
                    verb + " " + template,
                    verb,
                    template,
                    verb.equals(HttpMethod.GET)
                        ? List.copyOf(query(type, method, template))
                        : List.of(),
                    List.of(),
                    CrawlEndpoint.BodyTemplate.NOTHING,
                    method.getDeclaringClass().isAnnotationPresent(PublicPage.class)
                        || method.isAnnotationPresent(PublicPage.class)))
        .toList();
  }

  /** Expands alternatives: {@code {form: chair|invite}} gives two paths. */
  private static Stream<String> expandAlternatives(String template) {
    Matcher choice = CHOICE.matcher(template);
    return choice.find()
        ? Arrays.stream(choice.group(1).split("\\|", -1))
            .flatMap(word -> expandAlternatives(choice.replaceFirst(word)))
        : Stream.of(SHAPE.matcher(template).replaceAll("{$1}"));
  }

  private static Stream<String> verb(Method method) {
    return Arrays.stream(method.getAnnotations())
        .map(a -> a.annotationType().getAnnotation(HttpMethod.class))
        .filter(java.util.Objects::nonNull)
        .map(HttpMethod::value);
  }

  private static String path(AnnotatedElement element) {
    Path path = element.getAnnotation(Path.class);
    return path == null ? "" : path.value().replaceAll("^/|/$", "");
  }

  private static String join(String first, String second) {
    return "/" + first + (first.isEmpty() || second.isEmpty() ? "" : "/") + second;
  }

  private static Set<String> query(Class<?> type, Method method, String template) {
    Set<String> names = new TreeSet<>();
    for (Class<?> part = type; part != null; part = part.getSuperclass()) {
      for (Field field : part.getDeclaredFields()) {
        if (template.startsWith("/p/") && field.getType() == PageResponses.class) {
          names.add("kept"); // every partnership page accepts it
        }
        QueryParam asked = field.getAnnotation(QueryParam.class);
        if (asked != null) {
          names.add(asked.value());
        }
      }
    }
    for (Annotation[] parameter : method.getParameterAnnotations()) {
      for (Annotation annotation : parameter) {
        if (annotation instanceof QueryParam asked) {
          names.add(asked.value());
        }
      }
    }
    return names;
  }
}
