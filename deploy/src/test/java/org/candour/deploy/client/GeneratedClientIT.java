package org.candour.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("http")
@DisplayName("An API client generated from the OpenAPI specification")
@ExtendWith(SharedService.class)
@Tag("long")
class GeneratedClientIT {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Path PROGRAMS = Path.of("src/test/resources/client");

  /** The descriptions as they were released. They never change. */
  private static final Path RELEASED = Path.of("../api/src/test/resources/released");

  private final URI service;

  GeneratedClientIT(RunningService service) {
    this.service = service.baseUrl();
  }

  @Test
  void as_released_reads_all_there_is_and_takes_a_case_to_a_decision() throws Exception {
    GeneratedClient released = released("2026-12-18");

    Map<String, Object> done = run(released, "TakeToADecision", "dudley", "angela-dunn");
    assertEquals(
        List.of(
            "case-opened",
            "facts-recorded",
            "review-opened",
            "step-done",
            "sitting-planned",
            "decision-made",
            "corrected"),
        done.get("kinds"));
    assertEquals("suspected", done.get("corrected"));
    assertEquals(true, done.get("open"));
    assertEquals(true, done.get("named"));

    Map<String, Object> read = run(released, "ReadAll", "mk-together", "imran-qureshi");
    assertTrue((int) read.get("cases") > 5, read::toString);
    assertTrue((int) read.get("meetings") > 3, read::toString);
    assertTrue(((Collection<?>) read.get("kinds")).size() > 10, read::toString);
    assertThat(read.get("limits").toString())
        .contains("15 working days")
        .doesNotContain("office is closed");
  }

  @Test
  void of_the_second_release_refers_a_case_and_reads_its_papers() throws Exception {
    GeneratedClient released = released("2026-12-25");
    Map<String, String> headers = headers("mk-together", "grace-adeyemi");
    headers.put("Candour-Description", "2026-12-25");

    assertReferredAndRead(run(released, "ReferAndRead", headers));

    Map<String, Object> read = run(released, "ReadPapers", headers);
    assertThat((int) read.get("files")).isPositive();
    assertThat((int) read.get("packs")).isPositive();
    assertThat((int) read.get("actions")).isPositive();
    assertThat(read.get("limits").toString()).contains("office is closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-26", "2026-12-30"})
  void of_a_later_release_refers_and_reads_a_case(String version) throws Exception {
    Map<String, String> headers = headers("mk-together", "grace-adeyemi");
    headers.put("Candour-Description", version);

    assertReferredAndRead(run(released(version), "ReferAndRead", headers));
  }

  @Test
  void as_served_is_generated_without_warnings_and_refers_and_reads_a_case() throws Exception {
    GeneratedClient served = client(description());
    assertEquals(List.of(), served.warnings());

    assertReferredAndRead(run(served, "ReferAndRead", "mk-together", "grace-adeyemi"));
  }

  private static void assertReferredAndRead(Map<String, Object> seen) {
    assertEquals(List.of("mk-together"), seen.get("partnerships"));
    assertEquals(true, seen.get("once"), "the key makes it safe to send again");
    assertEquals("child-rapid-review", seen.get("type"));
    assertTrue(seen.get("facts").toString().contains("seriously-harmed=true"), seen::toString);
    assertTrue(seen.get("facts").toString().contains("born={notKnown=true}"), seen::toString);
    assertEquals("met", seen.get("step"));
    assertEquals(true, seen.get("same facts"));
    assertEquals(true, seen.get("chain holds"));
    assertEquals("step-done", seen.get("last entry"));
    assertEquals(404, seen.get("unknown case"));
  }

  private static GeneratedClient released(String date) throws Exception {
    return client(Files.readString(RELEASED.resolve("openapi-" + date + ".yaml")));
  }

  private static GeneratedClient client(String description) throws Exception {
    Path folder = Path.of("target/it", "client-" + UUID.randomUUID()).toAbsolutePath();
    return GeneratedClient.from(description, folder);
  }

  private Map<String, Object> run(
      GeneratedClient client, String program, String partnership, String person) throws Exception {
    return run(client, program, headers(partnership, person));
  }

  @SuppressWarnings("unchecked")
  private Map<String, Object> run(
      GeneratedClient client, String program, Map<String, String> headers) throws Exception {
    return ((BiFunction<String, Map<String, String>, Map<String, Object>>)
            client.with(PROGRAMS.resolve(program + ".java")))
        .apply(service.resolve("/api").toString(), headers);
  }

  private Map<String, String> headers(String partnership, String person) throws Exception {
    String token =
        DemoSignInClient.of(HTTP, service).token(new DemoSignInClient.Person(partnership, person));
    return new HashMap<>(Map.of("Authorization", "Bearer " + token));
  }

  private String description() throws Exception {
    return HTTP.send(
            HttpRequest.newBuilder(service.resolve("/api/openapi")).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
