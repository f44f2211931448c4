package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import java.util.List;
import java.util.stream.Stream;
import org.candour.api.ApiApplication;
import org.candour.web.WebApplication;
import org.junit.jupiter.api.Test;

/**
 * Compares the routes and providers of each application with a snapshot, so that none is added or
 * lost by accident. After an intended change, edit the file in {@code src/test/resources/routes}.
 * Mark a new route that only reads, and is not a GET, as {@link RouteSnapshots} describes.
 */
class RouteSnapshotTest {
  @Test
  void the_web_application_matches_its_snapshot() {
    assertMatches(new WebApplication(), "", RouteSnapshots.WEB);
  }

  @Test
  void the_api_matches_its_snapshot() {
    assertMatches(new ApiApplication(), "/api", RouteSnapshots.API);
  }

  private static void assertMatches(Application application, String basePath, String snapshot) {
    Stream<String> routes =
        DiscoveredRoutes.of(application, basePath).all().stream()
            .map(route -> route.toString().replaceAll("/{2,}", "/"));
    Stream<String> providers =
        application.getClasses().stream()
            .filter(type -> !type.isAnnotationPresent(Path.class))
            .map(type -> "provider " + type.getSimpleName());
    List<String> actual = Stream.concat(routes, providers).sorted().toList();
    assertThat(actual).containsExactlyInAnyOrderElementsOf(RouteSnapshots.of(snapshot));
  }
}
