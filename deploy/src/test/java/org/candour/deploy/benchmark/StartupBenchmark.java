package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the start of a new demo and a restart, in turn with the release in {@code
 * candour.test.before} if that is set. Run by {@code deploy/measure start}.
 */
@DisplayName("Benchmark of startup")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class StartupBenchmark {
  /** The options of {@code deploy/start}. */
  private static final List<String> OPTIONS =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m");

  private static final DemoSignInClient.Person MANAGER =
      new DemoSignInClient.Person("mk-together", "grace-adeyemi");

  /** One start: seconds since launch, the JVM's processor seconds, and megabytes at the end. */
  private record Start(
      double firstPage,
      double caseList,
      double seeded,
      double processor,
      double serviceMemory,
      double databaseMemory) {}

  @Test
  void new_demo_and_restart() throws Exception {
    List<Path> builds =
        Stream.of("candour.test.dist", "candour.test.before")
            .map(System::getProperty)
            .filter(Objects::nonNull)
            .map(Path::of)
            .toList();
    Path homes = Path.of("target/it", "measure-homes-" + UUID.randomUUID());
    for (String title : List.of("new demo", "restart")) {
      List<Start> starts = new ArrayList<>();
      for (Path build : builds) {
        starts.add(start(build, homes.resolve("build-" + starts.size())));
      }
      System.out.printf(
          Locale.UK, "%n%-28s %8s %8s %14s%n", title, "now", "before", "before / now");
      print("first page, s", starts, Start::firstPage);
      print("a manager's cases, s", starts, Start::caseList);
      print("everything seeded, s", starts, Start::seeded);
      print("processor time, s", starts, Start::processor);
      print("service, MB", starts, Start::serviceMemory);
      print("database, MB", starts, Start::databaseMemory);
    }
  }

  private static Start start(Path build, Path home) throws Exception {
    HttpClient http = HttpClient.newHttpClient();
    long begin = System.nanoTime();
    try (RunningService service =
        RunningService.launch(build, home, RunningService.freePort(), Map.of(), OPTIONS)) {
      DemoSignInClient signIn = DemoSignInClient.of(http, service.baseUrl());
      double firstPage = secondsSince(begin);
      HttpRequest cases =
          HttpRequest.newBuilder(service.baseUrl().resolve("/p/mk-together/cases"))
              .header("Cookie", "candour=" + signIn.session(MANAGER))
              .build();
      assertThat(http.send(cases, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
      double caseList = secondsSince(begin);
      ProcessHandle jvm = service.awaitSeeding().process();
      return new Start(
          firstPage,
          caseList,
          secondsSince(begin),
          jvm.info().totalCpuDuration().orElseThrow().toMillis() / 1e3,
          ProcessMemory.now(jvm),
          ProcessMemory.now(jvm.children().findFirst().orElseThrow()));
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private static void print(String label, List<Start> starts, ToDoubleFunction<Start> figure) {
    double[] values = starts.stream().mapToDouble(figure).toArray();
    System.out.printf(Locale.UK, "%-28s %8.1f", label, values[0]);
    if (values.length > 1) {
      System.out.printf(Locale.UK, " %8.1f %14.2f", values[1], values[1] / values[0]);
    }
    System.out.println();
  }
}
