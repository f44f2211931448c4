package org.candour.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.candour.api.common.json.ApiVersionFallbacks;

/** Runs programs on a generated client, against a service that has the demo's partnerships. */
public record ClientPrograms(URI service, Tokens tokens) {
  private static final Path PROGRAMS = Path.of("src/test/resources/client");

  /** Issues an access token. */
  public interface Tokens {
    String of(String partnership, String person) throws Exception;
  }

  /** For the client of the first release. */
  public void takesToADecision(GeneratedClient client) throws Exception {
    Map<String, Object> done = run(client, "TakeToADecision", "dudley", "angela-dunn");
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
  }

  /** For the client of the first release. */
  void readsAll(GeneratedClient client) throws Exception {
    Map<String, Object> read = run(client, "ReadAll", "mk-together", "imran-qureshi");
    assertTrue((int) read.get("cases") > 5, read::toString);
    assertTrue((int) read.get("meetings") > 3, read::toString);
    assertTrue(((Collection<?>) read.get("kinds")).size() > 10, read::toString);
    assertThat(read.get("limits").toString())
        .contains("15 working days")
        .doesNotContain("office is closed");
  }

  /** For the client of 2026-12-25. */
  public void readsPapers(GeneratedClient client) throws Exception {
    Map<String, Object> read = run(client, "ReadPapers", "mk-together", "grace-adeyemi");
    assertThat((int) read.get("files")).isPositive();
    assertThat((int) read.get("packs")).isPositive();
    assertThat((int) read.get("actions")).isPositive();
    assertThat(read.get("limits").toString()).contains("office is closed");
  }

  /** For the client of 2026-12-25 or later. */
  public void refersAndReads(GeneratedClient client) throws Exception {
    Map<String, Object> seen = run(client, "ReferAndRead", "mk-together", "grace-adeyemi");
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

  @SuppressWarnings("unchecked")
  private Map<String, Object> run(
      GeneratedClient client, String program, String partnership, String person) throws Exception {
    BiFunction<String, Map<String, String>, Map<String, Object>> compiled =
        (BiFunction<String, Map<String, String>, Map<String, Object>>)
            client.with(PROGRAMS.resolve(program + ".java"));
    Map<String, String> headers = new HashMap<>();
    headers.put("Authorization", "Bearer " + tokens.of(partnership, person));
    // The first release had no such header.
    if (!client.version().equals(ApiVersionFallbacks.FIRST.toString())) {
      headers.put(ApiVersionFallbacks.HEADER, client.version());
    }
    return compiled.apply(service.resolve("/api").toString(), headers);
  }
}
