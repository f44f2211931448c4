package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the REST API of the packaged service with fifty simulated users, each with one request
 * in flight at all times. The service has its production options, and reads a case from its cache
 * until someone records in it. Any unexpected response fails the run. Run by {@code deploy/measure
 * api}.
 */
@DisplayName("Benchmark of the REST API")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class ApiBenchmark {
  private static final int PEOPLE = 50;
  private static final int EACH = 60;
  private static final int RUNS = 3;

  @Test
  void with_fifty_people_at_once() throws Exception {
    Path home = Path.of("target/it", "measure-home-" + UUID.randomUUID());
    try (RunningService service =
        RunningService.start(home, RunningService.freePort(), Map.of(), ProductionOptions.read())) {
      List<SimulatedApiUser> visitors = visitors(service);
      WarmUp.run(WarmUp.LIMIT, List.of(new ProcessorClock(service.process())), () -> run(visitors));
      double[] half = new double[RUNS];
      double[] most = new double[RUNS];
      double[] rate = new double[RUNS];
      for (int run = 0; run < RUNS; run++) {
        long begin = System.nanoTime();
        double[] millis = run(visitors);
        rate[run] = millis.length * 1e9 / (System.nanoTime() - begin);
        half[run] = millis[millis.length / 2];
        most[run] = millis[millis.length * 95 / 100];
      }
      List<String> errors = visitors.stream().flatMap(v -> v.failures().stream()).toList();
      System.out.println(
          String.format(
              Locale.UK,
              "%d people at once, %,d requests a run: half within %.0f ms, 95 of 100 within"
                  + " %.0f ms, %.0f requests a second, %d errors",
              PEOPLE,
              PEOPLE * EACH,
              Throughput.median(half),
              Throughput.median(most),
              Throughput.median(rate),
              errors.size()));
      assertEquals(List.of(), errors.stream().limit(10).toList());
    }
  }

  /** Returns the demo users, repeating from the first if there are too few. */
  private static List<SimulatedApiUser> visitors(RunningService service) throws Exception {
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(30))
            .build();
    DemoSignInClient door = DemoSignInClient.of(http, service.baseUrl());
    // The role cards repeat listed users, without their partnership.
    List<DemoSignInClient.Person> people =
        door.people().stream().filter(person -> !person.partnership().isEmpty()).toList();
    List<SimulatedApiUser> visitors = new ArrayList<>();
    for (int i = 0; i < PEOPLE; i++) {
      DemoSignInClient.Person person = people.get(i % people.size());
      SimulatedApiUser visitor =
          new SimulatedApiUser(
              http, service.baseUrl(), door.token(person), person.partnership(), i);
      visitor.discoverCases();
      visitors.add(visitor);
    }
    return visitors;
  }

  private static double[] run(List<SimulatedApiUser> visitors) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(visitors.size());
    try {
      List<Future<double[]>> all = new ArrayList<>();
      for (SimulatedApiUser visitor : visitors) {
        all.add(threads.submit(() -> visitor.sendRequests(EACH)));
      }
      List<double[]> taken = new ArrayList<>();
      for (Future<double[]> future : all) {
        taken.add(future.get());
      }
      return taken.stream().flatMapToDouble(Arrays::stream).sorted().toArray();
    } finally {
      threads.shutdownNow();
    }
  }
}
