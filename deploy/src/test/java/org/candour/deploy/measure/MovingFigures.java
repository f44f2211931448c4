package org.candour.deploy.measure;

import java.sql.Connection;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import org.candour.casework.BehindThePages;
import org.candour.casework.Casework;
import org.candour.casework.closure.Foretold;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.moves.MoveView;
import org.candour.casework.moves.TrialService;
import org.candour.casework.moves.TrialView;
import org.candour.casework.request.Policies;
import org.candour.casework.store.StoredFramework;
import org.candour.config.Catalogue;
import org.candour.config.published.PublishedPolicies;
import org.candour.persistence.OpenStore;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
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
class MovingFigures {
  private static final int TRIED = 5_000;
  static final int NEXT = 99;
  private static final PublishedPolicies TEXTS = new PublishedPolicies();
  private static final InstantSource CLOCK = InstantSource.system();

  @Test
  void of_five_thousand_cases_tried_and_a_thousand_moved() throws Exception {
    try (StoreGround ground = StoreGround.lay()) {
      try (Connection connection = StoreGround.connect()) {
        CaseRows.seed(connection, ground.cases(), StoreGround.SMALL, StoreGround.FEW);
        CaseRows.seed(connection, ground.cases(), StoreGround.LARGE, TRIED);
      }
      for (String partnership : List.of(StoreGround.SMALL, StoreGround.LARGE)) {
        publish(ground.store(), partnership);
      }
      Policies policies = new Policies(TEXTS);
      Casework casework = new Casework(ground.store(), policies, CLOCK);
      BehindThePages behind = new BehindThePages(casework, ground.store(), policies, TEXTS, CLOCK);
      for (String partnership :
          List.of(StoreGround.SMALL, StoreGround.LARGE, StoreGround.LARGE, StoreGround.LARGE)) {
        tried(casework, behind, partnership);
      }
      for (int times = 0; times < 3; times++) {
        closed(casework);
      }
      moved(casework, behind);
    }
  }

  static void publish(OpenStore store, String partnership) {
    PartnershipId model = new PartnershipId("mk-together");
    LocalDate today = LocalDate.now(ZoneId.of("Europe/London"));
    String text =
        Octets.of(Catalogue.text(model))
            .utf8()
            .replaceFirst("(?m)^version: .*$", "version: " + NEXT)
            .replaceFirst("(?m)^in force from: .*$", "in force from: " + today)
            .replace("within: 15 working days", "within: 16 working days");
    Octets published = Octets.utf8(text);
    StoredFramework next =
        new StoredFramework(
            NEXT, today, published, published.sha256(), Instant.parse("2026-01-01T09:00:00Z"));
    store.inTransaction(
        tx -> {
          tx.partnerships().publish(new PartnershipId(partnership), next);
          return partnership;
        });
  }

  private static double finished(BehindThePages behind, String partnership) {
    long begin = System.nanoTime();
    while (behind.next(new PartnershipId(partnership), "measure")) {
      // until no work remains
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  private static void tried(Casework casework, BehindThePages behind, String partnership) {
    Who who = StoreGround.who(partnership);
    var unused = casework.trials().begin(who, NEXT).orElseThrow();
    double seconds = finished(behind, partnership);
    TrialView found = casework.trials().view(who, TrialService.version(NEXT)).orElseThrow();
    print(
        "tried on %,d cases in %.1f s: %d differences, %,d cases as before, %,d that stay",
        found.done(),
        seconds,
        found.changes().size(),
        found.same(),
        found.staying().stream().mapToInt(its -> its.references().size()).sum());
  }

  private static void closed(Casework casework) {
    LocalDate monday =
        LocalDate.now(ZoneId.of("Europe/London"))
            .plusWeeks(2)
            .with(TemporalAdjusters.next(DayOfWeek.MONDAY));
    long begin = System.nanoTime();
    Outcome<Foretold> said =
        casework
            .closures()
            .foretell(
                StoreGround.who(StoreGround.LARGE),
                new Command.CloseDays(monday, monday, "Training"));
    if (!(said instanceof Outcome.Done<Foretold> done)) {
      throw new IllegalStateException(said.toString());
    }
    print(
        "a closed day foretold for %,d cases in %.1f s: %,d dates move",
        done.now().cases(), (System.nanoTime() - begin) / 1e9, done.now().moved().size());
  }

  private static void moved(Casework casework, BehindThePages behind) {
    Who who = StoreGround.who(StoreGround.SMALL);
    Outcome<MoveView> begun =
        casework.moves().begin(who, new Command.MoveCases(NEXT, List.of()), Terms.now());
    if (!(begun instanceof Outcome.Done<MoveView>)) {
      throw new IllegalStateException(begun.toString());
    }
    double seconds = finished(behind, StoreGround.SMALL);
    MoveView moved = casework.moves().view(who, NEXT).orElseThrow();
    print(
        "moved %,d cases in %.1f s, %.0f a second; %,d stayed",
        moved.moved(), seconds, moved.moved() / seconds, moved.refused());
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.UK, format, values));
  }
}
