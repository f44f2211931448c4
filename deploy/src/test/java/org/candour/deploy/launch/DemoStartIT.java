package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.candour.deploy.admin.InstallationFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A new demo, installed under a path with a space")
class DemoStartIT {
  private final Path folder = Path.of("target/it", "new demo " + UUID.randomUUID());
  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void makes_requests_wait_and_completes_after_being_stopped_midway() throws Exception {
    InstallationFixture.copy(
        Path.of(System.getProperty("candour.test.dist")),
        Files.createDirectories(folder).resolve("dist"));
    String listedAtFirst;
    try (RunningService service = launch()) {
      listedAtFirst = body(request(service, "/sign-in/people"));
      assertThat(body(request(service, "/public/mk-together"))).contains("Adult Fern");
      assertThat(service.log()).doesNotContain("has been seeded");
    }

    try (RunningService service = launch()) {
      DemoSignInClient signIn = DemoSignInClient.of(http, service.baseUrl());
      String session = signIn.session(new DemoSignInClient.Person("kent", "diane-whitlock"));
      assertThat(body(request(service, "/p/kent/cases").header("Cookie", "candour=" + session)))
          .contains("Sophie Lindqvist");
      String token = signIn.token(new DemoSignInClient.Person("kent", "imran-qureshi"));
      assertThat(
              body(
                  request(service, "/api/partnerships").header("Authorization", "Bearer " + token)))
          .contains("mk-together", "kent", "wrenfield", "carrowby");

      assertThat(service.awaitSeeding().log())
          .contains("will continue at the next start")
          .doesNotContain("stopped early");
      assertThat(
              body(request(service, "/sign-in/people"))
                  .lines()
                  .filter(line -> !line.contains("(fictional)")))
          .containsExactlyElementsOf(listedAtFirst.lines().toList());
    }
  }

  private RunningService launch() {
    return RunningService.launch(
        folder.resolve("dist"),
        folder.resolve("home"),
        RunningService.freePort(),
        TestClock.settings(),
        JavaCommand.FAST_STARTUP);
  }

  private static HttpRequest.Builder request(RunningService service, String path) {
    return HttpRequest.newBuilder(service.baseUrl().resolve(path)).timeout(Duration.ofMinutes(5));
  }

  private String body(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(200);
    return response.body();
  }
}
