package org.candour.deploy.http;

import static org.candour.deploy.launch.Unchecked.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The committed lists of routes and providers, in {@code src/test/resources/routes}. A route that
 * only reads, although it is not a GET, is marked there, and the canary test must then request it.
 */
public final class RouteSnapshots {
  static final String WEB = "web.txt";
  static final String API = "api.txt";

  private static final String READS = " # reads";

  private RouteSnapshots() {}

  /** Returns the routes and providers of one application, without their marks. */
  static List<String> of(String snapshot) {
    return lines(snapshot).map(RouteSnapshots::unmarked).toList();
  }

  /** Returns the marked routes of both applications, each as its method and path. */
  public static List<String> markedAsReads() {
    return Stream.of(WEB, API)
        .flatMap(RouteSnapshots::lines)
        .filter(line -> line.endsWith(READS))
        .map(RouteSnapshots::unmarked)
        .toList();
  }

  private static String unmarked(String line) {
    return line.replace(READS, "");
  }

  private static Stream<String> lines(String snapshot) {
    Path file = Path.of("src/test/resources/routes", snapshot);
    return unchecked(() -> Files.readAllLines(file)).stream();
  }
}
