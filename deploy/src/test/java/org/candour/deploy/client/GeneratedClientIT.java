package org.candour.deploy.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.candour.api.common.json.ApiVersionFallbacks;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.released.Release;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Signs each release's client in to the demo, which has today's kinds of entry. {@code
 * ReleasedDataIT} runs the same clients against a strict service, which has no demo sign-in.
 */
@Tag("http")
@DisplayName("An API client generated from the OpenAPI specification")
@ExtendWith(SharedService.class)
@Tag("long")
class GeneratedClientIT {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final URI service;
  private final ClientPrograms programs;

  GeneratedClientIT(RunningService running) {
    service = running.baseUrl();
    programs =
        new ClientPrograms(
            service,
            (partnership, person) ->
                DemoSignInClient.readingHeader(HTTP, service)
                    .token(new DemoSignInClient.Person(partnership, person)));
  }

  @Test
  void as_first_released_reads_all_there_is_and_takes_a_case_to_a_decision() throws Exception {
    GeneratedClient released = GeneratedClient.released(ApiVersionFallbacks.FIRST.toString());

    programs.takesToADecision(released);
    programs.readsAll(released);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DECEMBER_18")
  void as_later_released_signs_in_and_refers_and_reads_a_case(Release release) throws Exception {
    programs.refersAndReads(GeneratedClient.released(release.apiVersion()));
  }

  @Test
  void as_served_is_generated_without_warnings_and_refers_and_reads_a_case() throws Exception {
    GeneratedClient served =
        GeneratedClient.from(ApiVersionFallbacks.NEWEST.toString(), description());
    assertEquals(List.of(), served.warnings());

    programs.refersAndReads(served);
  }

  private String description() throws Exception {
    return HTTP.send(
            HttpRequest.newBuilder(service.resolve("/api/openapi")).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
