package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.candour.deploy.admin.InstallationFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures what an idle service costs with the demo's partnerships and with many more. The two run
 * side by side, so that both meet the same load. Run by {@code deploy/measure idle}.
 */
@DisplayName("Benchmark of an idle service")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class IdleBenchmark {
  /** Long enough for the first run of every job. */
  private static final Duration SETTLE = Duration.ofSeconds(200);

  @Test
  void with_few_partnerships_and_with_many() throws Exception {
    int partnerships = HostedService.size("partnerships", 300);
    int seconds = HostedService.size("duration", 300);
    Path fewHome = HostedService.demo();
    Path manyHome = Path.of(fewHome + "-many");
    InstallationFixture.copy(fewHome, manyHome);
    HostedService.fill(
        manyHome,
        partnerships - HostedService.DEMO_PARTNERSHIPS,
        HostedService.size("cases", 0) / partnerships);
    try (HostedService many = HostedService.start(manyHome);
        HostedService few = HostedService.start(fewHome)) {
      Thread.sleep(SETTLE.toMillis());
      for (HostedService service : List.of(few, many)) {
        service.awaitFirstHeads();
        service.awaitNone("select 1 from outbox where state = 'waiting'");
      }
      HostedService.Usage fewBefore = few.usage();
      HostedService.Usage manyBefore = many.usage();
      Thread.sleep(seconds * 1_000L);
      HostedService.Usage fewUsed = few.usage().since(fewBefore);
      HostedService.Usage manyUsed = many.usage().since(manyBefore);
      System.out.printf(
          Locale.UK, "idle for %d s, load average %.1f%n", seconds, HostedService.loadAverage());
      print(few, fewUsed, seconds);
      print(many, manyUsed, seconds);
    }
  }

  private static void print(HostedService service, HostedService.Usage used, int seconds)
      throws IOException {
    System.out.printf(
        Locale.UK,
        "%s partnerships, %s cases: service %.2f%% of a core, database %.2f%%, %d statements a minute, memory %.0f MB%n",
        service.query("select count(*) from partnership"),
        service.query("select count(*) from review_case where not matter"),
        100 * used.service() / seconds,
        100 * used.database() / seconds,
        60 * used.statements() / seconds,
        ProcessMemory.now(service.running().service().process()));
  }
}
