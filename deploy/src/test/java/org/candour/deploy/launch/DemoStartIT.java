package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.DatabaseCrash;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A new demo, installed under a path with a space")
class DemoStartIT {
  private final Path folder = Path.of("target/it", "new demo " + UUID.randomUUID());
  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void makes_requests_wait_and_completes_after_a_stop_and_a_database_crash() throws Exception {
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
      String token = signIn.token(new DemoSignInClient.Person("kent", "imran-qureshi"));
      crashDatabase(service, token);
      assertThat(body(request(service, "/p/kent/cases").header("Cookie", "candour=" + session)))
          .contains("Sophie Lindqvist");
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
                  .filter(line -> !line.contains("(fictional): ")))
          .containsExactlyElementsOf(listedAtFirst.lines().toList());
    }
  }

  /** Requests the partnership that is seeded last, during the outage and after it. */
  private void crashDatabase(RunningService service, String token) throws Exception {
    HttpRequest.Builder cases =
        request(service, "/api/partnerships/carrowby/cases")
            .header("Authorization", "Bearer " + token);
    DatabaseCrash.in(service.home());
    Future<HttpResponse<String>> waiting =
        http.sendAsync(cases.build(), HttpResponse.BodyHandlers.ofString());
    HttpResponse<String> page = Http.send(request(service, "/public/carrowby"));
    HttpResponse<String> problem = waiting.get();

    assertThat(List.of(page, problem))
        .allSatisfy(
            response -> {
              assertThat(response.statusCode()).isEqualTo(503);
              assertThat(response.headers().firstValue("Retry-After")).isPresent();
              assertThat(response.body()).contains("The demo is getting ready");
            });
    assertThat(page.headers().firstValue("Content-Security-Policy")).isPresent();
    assertThat(problem.headers().firstValue("Content-Type").orElseThrow()).contains("problem+json");
    int status =
        Polling.until(
            "the database is back", () -> Http.send(cases).statusCode(), code -> code != 503);
    assertThat(status).isEqualTo(200);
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

  private static String body(HttpRequest.Builder request) {
    HttpResponse<String> response = Http.send(request);
    assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(200);
    return response.body();
  }
}
