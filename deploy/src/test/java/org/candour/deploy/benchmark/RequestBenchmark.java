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
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.deploy.benchmark.MeasuredBuild.Sample;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks whole HTTP requests of this build and of an earlier release in turn. The earlier
 * release creates its demo, and this build upgrades a copy, so both serve the same data. Run by
 * {@code deploy/measure requests}.
 */
@DisplayName("Benchmark of whole requests")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class RequestBenchmark {
  private static final DemoSignInClient.Person MANAGER =
      new DemoSignInClient.Person("mk-together", "grace-adeyemi");
  private static final Duration TURN = Duration.ofSeconds(5);
  private static final int WARM_UP = 9;
  private static final int CONNECTIONS = 8;
  private static final int RUNS = 3;

  /** One request, with the samples of each build in every measured round. */
  private record Row(String what, String path, int target, List<Sample> before, List<Sample> now) {
    Row(String what, String path, int target) {
      this(what, path, target, new ArrayList<>(), new ArrayList<>());
    }

    /** Alternates which build goes first, because the other may still be compiling. */
    void take(int round, MeasuredBuild earlier, MeasuredBuild current)
        throws IOException, InterruptedException {
      // One connection leaves a processor free for the JIT compiler to finish its work.
      int connections = round < WARM_UP - 1 ? 1 : CONNECTIONS;
      if (round % 2 == 0) {
        before.add(earlier.sample(path, connections, TURN));
        now.add(current.sample(path, connections, TURN));
      } else {
        now.add(current.sample(path, connections, TURN));
        before.add(earlier.sample(path, connections, TURN));
      }
    }

    void print(MeasuredBuild earlier, MeasuredBuild current)
        throws IOException, InterruptedException {
      print(what + ", before", before, earlier.bytes(path));
      print(what + ", now", now, current.bytes(path));
      double[] throughput = ratios(Sample::perSecond);
      System.out.printf(
          Locale.UK,
          "  %.2f times the throughput (%.2f to %.2f; target %d), %.2f times the processor time%n",
          Throughput.median(throughput),
          throughput[0],
          throughput[RUNS - 1],
          target,
          Throughput.median(ratios(sample -> sample.serviceMillis() + sample.databaseMillis())));
    }

    private static void print(String label, List<Sample> samples, int bytes) {
      System.out.printf(
          Locale.UK,
          "%-30s %,8.0f %8.2f %12.2f %11.1f %,8d%n",
          label,
          median(samples, Sample::perSecond),
          median(samples, Sample::serviceMillis),
          median(samples, Sample::databaseMillis),
          median(samples, Sample::statements),
          bytes);
    }

    private double[] ratios(ToDoubleFunction<Sample> figure) {
      return runs()
          .mapToDouble(i -> figure.applyAsDouble(now.get(i)) / figure.applyAsDouble(before.get(i)))
          .sorted()
          .toArray();
    }

    private static double median(List<Sample> samples, ToDoubleFunction<Sample> figure) {
      return Throughput.median(runs().mapToObj(samples::get).mapToDouble(figure).toArray());
    }

    private static IntStream runs() {
      return IntStream.range(WARM_UP, WARM_UP + RUNS);
    }
  }

  @Test
  void this_build_and_an_earlier_release_by_turns() throws Exception {
    Path release = Path.of(System.getProperty("candour.test.before"));
    Path build = Path.of(System.getProperty("candour.test.dist"));
    Path original = Path.of("target/it", "requests-" + UUID.randomUUID());
    Path copy = Path.of(original + "-upgraded");
    List<Row> rows = rows(createDemo(release, original));
    copy(original, copy);
    try (MeasuredBuild earlier = MeasuredBuild.start(release, original, MANAGER);
        MeasuredBuild current = MeasuredBuild.start(build, copy, MANAGER)) {
      for (Row row : rows) {
        earlier.bytes(row.path());
        current.bytes(row.path());
      }
      for (int round = 0; round < WARM_UP + RUNS; round++) {
        for (Row row : rows) {
          row.take(round, earlier, current);
        }
      }
      System.out.printf(
          "%-30s %8s %8s %12s %11s %8s%n",
          CONNECTIONS + " connections",
          "a second",
          "JVM, ms",
          "database, ms",
          "statements",
          "bytes");
      for (Row row : rows) {
        row.print(earlier, current);
      }
      System.out.printf(
          Locale.UK,
          "Load %.1f at the end, including this benchmark%n",
          ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
  }

  private static List<Row> rows(String reference) {
    String partnership = MANAGER.partnership();
    return List.of(
        new Row("home page", "/p/" + partnership + "/work", 3),
        new Row("case page", "/p/" + partnership + "/cases/" + reference, 3),
        new Row("small API call", "/api/partnerships", 3),
        new Row(
            "whole case by API", "/api/partnerships/" + partnership + "/cases/" + reference, 2));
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
