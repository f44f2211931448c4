package org.candour.deploy.benchmark;

import java.sql.Connection;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import org.candour.application.BackgroundWork;
import org.candour.application.Casework;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.casemigration.CaseMigrationView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.config.BundledFrameworks;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.CloseableStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks a dry run on five thousand open cases of a policy version in which every working-day
 * limit is one day longer, the impact of a closed day on them, and the migration of a thousand to
 * that version. Run by {@code deploy/measure moves}.
 */
@DisplayName("Benchmark of dry runs and case migrations")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class CaseMigrationBenchmark {
  private static final int TRIED = 5_000;
  static final int NEXT = 99;
  private static final YamlPolicyTexts TEXTS = new YamlPolicyTexts();
  private static final InstantSource CLOCK = InstantSource.system();

  @Test
  void dry_run_of_five_thousand_cases_and_migration_of_a_thousand() throws Exception {
    try (StoreBenchmarkFixture ground = StoreBenchmarkFixture.create()) {
      try (Connection connection = StoreBenchmarkFixture.connect()) {
        CaseRowsSnapshot.seed(
            connection, ground.cases(), StoreBenchmarkFixture.SMALL, StoreBenchmarkFixture.FEW);
        CaseRowsSnapshot.seed(connection, ground.cases(), StoreBenchmarkFixture.LARGE, TRIED);
      }
      for (String partnership : List.of(StoreBenchmarkFixture.SMALL, StoreBenchmarkFixture.LARGE)) {
        publish(ground.store(), partnership);
      }
      ReferenceDataCache cache = new ReferenceDataCache(TEXTS);
      Casework casework = new Casework(ground.store(), cache, CLOCK);
      BackgroundWork behind =
          new BackgroundWork(
              casework.backgroundWorkTrigger(),
              casework.moves(),
              ground.store(),
              cache,
              TEXTS,
              CLOCK);
      for (String partnership :
          List.of(
              StoreBenchmarkFixture.SMALL,
              StoreBenchmarkFixture.LARGE,
              StoreBenchmarkFixture.LARGE,
              StoreBenchmarkFixture.LARGE)) {
        measureDryRun(casework, behind, partnership);
      }
      for (int times = 0; times < 3; times++) {
        measureClosure(casework);
      }
      measureMigration(casework, behind);
    }
  }

  static void publish(CloseableStore store, String partnership) {
    PartnershipId model = new PartnershipId("mk-together");
    LocalDate today = LocalDate.now(ZoneId.of("Europe/London"));
    String text =
        ByteString.of(BundledFrameworks.text(model))
            .utf8()
            .replaceFirst("(?m)^version: .*$", "version: " + NEXT)
            .replaceFirst("(?m)^in force from: .*$", "in force from: " + today)
            .replace("within: 15 working days", "within: 16 working days");
    ByteString published = ByteString.utf8(text);
    StoredFramework next =
        new StoredFramework(
            NEXT, today, published, published.sha256(), Instant.parse("2026-01-01T09:00:00Z"));
    store.inTransaction(
        tx -> {
          tx.partnerships().publish(new PartnershipId(partnership), next);
          return partnership;
        });
  }

  private static double finished(BackgroundWork behind, String partnership) {
    long begin = System.nanoTime();
    while (behind.runNextBatch(new PartnershipId(partnership), "measure")) {
      // until no work remains
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  private static void measureDryRun(Casework casework, BackgroundWork behind, String partnership) {
    TenantUser user = StoreBenchmarkFixture.user(partnership);
    var unused = casework.trials().begin(user, NEXT).orElseThrow();
    double seconds = finished(behind, partnership);
    DryRunView found = casework.trials().view(user, DryRunService.version(NEXT)).orElseThrow();
    print(
        "tried on %,d cases in %.1f s: %d differences, %,d cases as before, %,d that stay",
        found.done(),
        seconds,
        found.changes().size(),
        found.same(),
        found.staying().stream().mapToInt(stayView -> stayView.references().size()).sum());
  }

  private static void measureClosure(Casework casework) {
    LocalDate monday =
        LocalDate.now(ZoneId.of("Europe/London"))
            .plusWeeks(2)
            .with(TemporalAdjusters.next(DayOfWeek.MONDAY));
    long begin = System.nanoTime();
    Outcome<ClosureImpact> outcome =
        casework
            .closures()
            .forecastImpact(
                StoreBenchmarkFixture.user(StoreBenchmarkFixture.LARGE),
                new CalendarCommand.CloseDays(monday, monday, "Training"));
    if (!(outcome instanceof Outcome.Done<ClosureImpact> done)) {
      throw new IllegalStateException(outcome.toString());
    }
    print(
        "a closed day foretold for %,d cases in %.1f s: %,d dates move",
        done.result().cases(), (System.nanoTime() - begin) / 1e9, done.result().moved().size());
  }

  private static void measureMigration(Casework casework, BackgroundWork behind) {
    TenantUser user = StoreBenchmarkFixture.user(StoreBenchmarkFixture.SMALL);
    Outcome<CaseMigrationView> begun =
        casework
            .moves()
            .begin(user, new CaseMigrationCommand.MoveCases(NEXT, List.of()), CommandOptions.now());
    if (!(begun instanceof Outcome.Done<CaseMigrationView>)) {
      throw new IllegalStateException(begun.toString());
    }
    double seconds = finished(behind, StoreBenchmarkFixture.SMALL);
    CaseMigrationView moved = casework.moves().view(user, NEXT).orElseThrow();
    print(
        "moved %,d cases in %.1f s, %.0f a second; %,d stayed",
        moved.moved(), seconds, moved.moved() / seconds, moved.refused());
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.UK, format, values));
  }
}
