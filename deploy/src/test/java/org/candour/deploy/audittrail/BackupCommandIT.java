package org.candour.deploy.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.SeededDemo;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the commands as an operator would, while the service is in use. */
@Tag("long")
@DisplayName("The commands that back up, restore and verify")
class BackupCommandIT {
  private static final String CASES = "/api/partnerships/mk-together/cases";
  private static final Pattern REFERENCE = Pattern.compile("MK-\\d{4}-\\d{4}");
  private static final String SECRET = "Told by Zebedee Quillfeather.";

  private final HttpClient http = HttpClient.newHttpClient();
  private final Path folder = Path.of("target/it", "backup-" + UUID.randomUUID());
  private final Path home = SeededDemo.copy("backed-up");
  private final Path other = folder.resolve("other-home");
  private final Path backup = folder.resolve("backup");

  @Test
  void back_up_a_running_service_and_restore_to_an_empty_directory_where_the_audit_trail_continues()
      throws Exception {
    Files.createDirectories(folder);
    List<String> before;
    String erased;
    String later;
    try (RunningService service = start(home)) {
      String token = token(service.baseUrl());
      erased = refer(service.baseUrl(), token);
      AtomicBoolean enough = new AtomicBoolean();
      ExecutorService people = Executors.newSingleThreadExecutor();
      Future<List<String>> work = people.submit(() -> referring(service.baseUrl(), token, enough));
      before = List.of(erased, refer(service.baseUrl(), token));
      run(home, "backup", backup.toString()).expect(0, "Its audit trail was verified");
      enough.set(true);
      assertFalse(work.get().isEmpty(), "people went on meanwhile");
      people.shutdown();
      a_full_disk_leaves_no_backup();
      run(home, "verify").expect(2, "The audit trail was not verified. ");
      an_exported_case_verifies(service.baseUrl(), token, erased);
      erase(service.baseUrl(), token, erased);
      later = refer(service.baseUrl(), token);
      awaitSigned();
    }
    run(home, "restore", backup.toString()).expect(2, "never overwrites data");
    copy(home.resolve("heads"), other.resolve("heads"));
    run(other, "restore", backup.toString()).expect(0, "Restored the backup of");
    try (RunningService service = start(other)) {
      String token = token(service.baseUrl());
      for (String reference : before) {
        assertEquals(200, get(service.baseUrl(), token, reference).statusCode());
      }
      assertEquals(404, get(service.baseUrl(), token, later).statusCode());
      String journal = get(service.baseUrl(), token, erased + "/journal").body();
      assertFalse(journal.contains(SECRET), "what was erased since the backup");
      assertTrue(get(service.baseUrl(), token, before.get(1) + "/journal").body().contains(SECRET));
      refer(service.baseUrl(), token);
    }
    run(other, "verify", "mk-together").expect(0, "The database was restored from a backup");
    run(home, "verify").expect(0, "Partnership mk-together: intact.", "Partnership kent: intact.");
  }

  private static RunningService start(Path home) {
    return RunningService.start(
        home, RunningService.freePort(), Map.of("CANDOUR_HEADS_SECONDS", "1"));
  }

  private void a_full_disk_leaves_no_backup() throws Exception {
    Path full = folder.resolve("full");
    List<String> command = JavaCommand.candour(home, List.of("backup", full.toString()));
    // otherwise the JVM's perf data file is the first to exceed the size limit
    command.add(1, "-XX:-UsePerfData");
    command.addAll(0, List.of("sh", "-c", "ulimit -f 100; exec \"$@\"", "sh"));
    CommandRun.of(new ProcessBuilder(command)).expect(2, "No backup was made.");
    assertFalse(Files.exists(full));
  }

  private void an_exported_case_verifies(URI address, String token, String reference)
      throws Exception {
    Path file = folder.resolve("case.zip");
    HttpRequest export =
        HttpRequest.newBuilder(address.resolve(CASES + "/" + reference + "/export"))
            .header("Authorization", "Bearer " + token)
            .build();
    assertEquals(200, http.send(export, HttpResponse.BodyHandlers.ofFile(file)).statusCode());
    run(home, "verify", file.toString()).expect(0, "The key is the one in the file.");
    run(
            home,
            "verify",
            "--keys",
            home.resolve("heads/mk-together.keys").toString(),
            file.toString())
        .expect(0);
    Path published = folder.resolve("keys.json");
    http.send(
        HttpRequest.newBuilder(address.resolve("/api/record/keys")).build(),
        HttpResponse.BodyHandlers.ofFile(published));
    run(home, "verify", file.toString(), "--keys", published.toString()).expect(0);
    run(home, "verify", "no-such-file.zip").expect(2, "no-such-file.zip");
  }

  private String token(URI address) throws Exception {
    return DemoSignInClient.of(http, address)
        .token(new DemoSignInClient.Person("mk-together", "grace-adeyemi"));
  }

  private List<String> referring(URI address, String token, AtomicBoolean enough) throws Exception {
    List<String> all = new ArrayList<>();
    while (!enough.get()) {
      all.add(refer(address, token));
    }
    return all;
  }

  private String refer(URI address, String token) throws Exception {
    String response =
        post(
            address,
            token,
            "",
            "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child',"
                + " 'abuse': 'known', 'seriously-harmed': true}, 'answers': {'reason': '"
                + SECRET
                + "'}}");
    Matcher reference = REFERENCE.matcher(response);
    assertTrue(reference.find(), response);
    return reference.group();
  }

  private void erase(URI address, String token, String reference) throws Exception {
    String seen = get(address, token, reference).headers().firstValue("ETag").orElseThrow();
    post(
        address,
        token,
        "/" + reference + "/entries",
        "{'do': 'erase', 'values': [{'place': 3, 'field': 'reason'}], 'reason': 'They asked.',"
            + " 'confirm': 'cannot be undone'}",
        "If-Match",
        seen);
  }

  private String post(URI address, String token, String path, String json, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address.resolve(CASES + path))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    if (headers.length > 0) {
      request.headers(headers);
    }
    HttpResponse<String> answer =
        Polling.until(
            "the rate limit allows the request",
            () -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()),
            response -> response.statusCode() != 429);
    assertEquals(2, answer.statusCode() / 100, answer.body());
    return answer.body();
  }

  private HttpResponse<String> get(URI address, String token, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(address.resolve(CASES + "/" + path))
            .header("Authorization", "Bearer " + token)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Waits until the latest entry is covered by a signed tree head outside the database. */
  private void awaitSigned() throws Exception {
    DatabaseClient database = new DatabaseClient(home);
    // The process that seeded the demo signed less often, so its lease may have minutes to run.
    database.query("delete from candour.lease where name = 'signed-heads'");
    long entries =
        Long.parseLong(
            database.query(
                "select count(*) from candour.journal_entry where partnership = 'mk-together'"));
    TreeHeadDirectory heads = new TreeHeadDirectory(home.resolve("heads"));
    Polling.until(
        "the latest entry is signed",
        () -> heads.newest("mk-together").orElseThrow().head().entries() >= entries);
    Polling.until(
        "the erasure is logged", () -> Files.size(home.resolve("heads/mk-together.erased")) > 0);
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  private static CommandRun run(Path home, String... arguments) throws Exception {
    return CommandRun.of(home, Map.of(), arguments);
  }
}
