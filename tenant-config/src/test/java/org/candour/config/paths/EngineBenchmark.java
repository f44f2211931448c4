package org.candour.config.paths;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Reason;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks how many times per second one core assesses a case of a bundled framework, including
 * every explanation and formatted date, and how that scales with the journal. Run by {@code
 * deploy/measure engine}.
 */
@DisplayName("Benchmark of the engine")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class EngineBenchmark {
  private static final Duration RUN = Duration.ofSeconds(2);

  /** The engine needs a long warm-up: it is still getting faster after three runs. */
  private static final int WARM = 12;

  private static final int ENTRIES = 500;
  private static final int ROWS = 2_000;

  @Test
  void assess_at_several_lengths_of_the_journal() {
    CaseDriver warm = MiltonKeynesChildFixture.ofLength(60);
    for (int i = 0; i < WARM; i++) {
      run(warm);
    }
    System.out.println("assess, a child's rapid review   a second on one core (lowest to highest)");
    for (int entries : new int[] {60, 120, 250, 500}) {
      CaseDriver path = MiltonKeynesChildFixture.ofLength(entries);
      double[] runs = {run(path), run(path), run(path)};
      Arrays.sort(runs);
      System.out.println(
          String.format(
              Locale.UK,
              "  %3d entries %,26.0f (%,.0f to %,.0f)",
              path.journal().size(),
              runs[1],
              runs[0],
              runs[2]));
    }
  }

  /** Each ratio is measured within one run, because the machine may have other load. */
  @Test
  void assess_with_a_chronology() {
    CaseDriver without = MiltonKeynesChildFixture.ofLength(ENTRIES);
    CaseDriver with = MiltonKeynesChildFixture.withChronology(ENTRIES, ROWS);
    run(without);
    run(with);
    double[] shares = new double[3];
    double[] runs = new double[3];
    for (int i = 0; i < runs.length; i++) {
      double bare = run(without);
      runs[i] = run(with);
      shares[i] = runs[i] / bare;
    }
    Arrays.sort(runs);
    Arrays.sort(shares);
    System.out.println(
        String.format(
            Locale.UK,
            "assess, %d entries and %,d chronology rows of %d agencies: %,.0f a second on one core"
                + " (%,.0f to %,.0f), %.2f of the same without",
            with.journal().size(),
            ROWS,
            ROWS / Field.DEFAULT_MAX_ROWS,
            runs[1],
            runs[0],
            runs[2],
            shares[1]));
  }

  private static double run(CaseDriver path) {
    long begin = cpu();
    long until = begin + RUN.toNanos();
    long done = 0;
    long letters = 0;
    while (cpu() < until) {
      letters += textLength(Engine.assess(path.caseFile(), path.now(), path.now()));
      done++;
    }
    assertTrue(letters > 0);
    return done * 1e9 / (cpu() - begin);
  }

  /** Returns this thread's CPU time, so that other load does not count. */
  private static long cpu() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Reads all the text that a page shows, so that nothing lazy is skipped. */
  private static long textLength(Assessment assessment) {
    long letters = 0;
    for (ReviewStatus review : assessment.reviews()) {
      for (StepDeadline due : review.due()) {
        letters += due.message().length();
      }
      for (Offer offer : review.offers()) {
        for (Reason reason : offer.refused()) {
          letters += reason.message().length();
        }
      }
    }
    return letters + assessment.findings().size();
  }
}
