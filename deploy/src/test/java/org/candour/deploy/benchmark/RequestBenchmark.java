package org.candour.deploy.benchmark;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks whole HTTP requests of this build and of an earlier release side by side. The earlier
 * release creates its demo, and this build upgrades a copy, so both serve the same data. Run by
 * {@code deploy/measure requests}.
 */
@DisplayName("Benchmark of whole requests")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class RequestBenchmark {
  private static final DemoSignInClient.Person MANAGER =
      new DemoSignInClient.Person("mk-together", "grace-adeyemi");
  private static final DemoSignInClient.Person MEMBER =
      new DemoSignInClient.Person(MANAGER.partnership(), "tom-ferris");
  private static final String PAGES = "/p/" + MANAGER.partnership();
  private static final String API = "/api/partnerships/" + MANAGER.partnership();
  private static final int CONNECTIONS = 8;
  private static final int ROUNDS = Integer.getInteger("candour.measure.rounds", 3);

  private static final String ONLY = System.getProperty("candour.measure.row", "");

  private record Row(String name, Workload.Factory workload) {}

  @Test
  void this_build_and_an_earlier_release_side_by_side() throws Exception {
    Path release = Path.of(System.getProperty("candour.test.before"));
    Path build = Path.of(System.getProperty("candour.test.dist"));
    Path original = Path.of("target/it", "requests-" + UUID.randomUUID());
    Path copy = Path.of(original + "-upgraded");
    String reference = createDemo(release, original);
    copy(original, copy);
    try (MeasuredBuild earlier = MeasuredBuild.start(release, original);
        MeasuredBuild current = MeasuredBuild.start(build, copy)) {
      Duration forWrites = WarmUp.LIMIT.dividedBy(3);
      System.out.println(
          "A ratio is the release's processor time over this build's: JVM and database, without compilation.");
      System.out.printf(
          "%nCached reads: each is repeated on unchanged data, on %d connections%n", CONNECTIONS);
      compare(reads(reference), WarmUp.LIMIT.minus(forWrites), earlier, current);
      // The writes come last, because they change what the reads show.
      System.out.printf(
          "%nWrites, one at a time: each makes a journal or text that is in no cache%n");
      compare(writes(), forWrites, earlier, current);
      System.out.printf(
          Locale.UK,
          "Load %.1f at the end, including this benchmark%n",
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
  }

  private static List<Row> reads(String reference) {
    return List.of(
        new Row("member's case list", ReadWorkload.of(MEMBER, PAGES + "/cases")),
        new Row("member's home page", ReadWorkload.of(MEMBER, PAGES + "/work")),
        new Row("case page", ReadWorkload.of(MANAGER, PAGES + "/cases/" + reference)),
        new Row("manager's home page", ReadWorkload.of(MANAGER, PAGES + "/work")),
        new Row("case by API", ReadWorkload.of(MANAGER, API + "/cases/" + reference)));
  }

  private static List<Row> writes() {
    return List.of(
        new Row("policy section save", build -> new PolicySaveWorkload(build, MANAGER)),
        new Row(
            "record by API, minimal response",
            build -> new RecordWorkload(build, build.signIn(MANAGER), API)));
  }

  private static void compare(
      List<Row> rows, Duration warmUp, MeasuredBuild earlier, MeasuredBuild current)
      throws Exception {
    List<RequestComparison> comparisons = new ArrayList<>();
    for (Row row : rows) {
      if (row.name().contains(ONLY)) {
        comparisons.add(
            new RequestComparison(
                row.name(), row.workload().on(earlier), row.workload().on(current)));
      }
    }
    if (comparisons.isEmpty()) {
      return;
    }
    WarmUp.run(
        warmUp,
        List.of(earlier.clock(), current.clock()),
        () -> {
          for (RequestComparison comparison : comparisons) {
            comparison.warmUp();
          }
        });
    for (int round = 0; round < ROUNDS; round++) {
      for (RequestComparison comparison : comparisons) {
        comparison.measure(CONNECTIONS);
      }
    }
    RequestComparison.printHeadings();
    comparisons.forEach(RequestComparison::print);
  }

  /** Creates the demo, and returns the reference of the open case with the longest journal. */
  private static String createDemo(Path dist, Path home) {
    List<String> fastStart = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    try (RunningService service =
        RunningService.start(dist, home, RunningService.freePort(), Map.of(), fastStart)) {
      return new DatabaseClient(service.home())
          .query(
              "select c.reference from candour.review_case c join candour.journal_entry e"
                  + " on e.partnership = c.partnership and e.subject = c.id"
                  + " where c.status = 'open' and c.partnership = '"
                  + MANAGER.partnership()
                  + "' group by c.reference order by count(*) desc, c.reference limit 1");
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
