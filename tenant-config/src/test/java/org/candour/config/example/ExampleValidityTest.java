package org.candour.config.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.common.projection.DerivedCase;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the intervals for which assessments are cached. The short suite takes a fixed sample. */
@Tag("sampled")
@DisplayName("A bundled example's case is the same at both ends of a validity interval")
class ExampleValidityTest {
  private static final int SAMPLE_EVERY = Boolean.getBoolean("candour.test.whole") ? 1 : 25;

  @ParameterizedTest
  @MethodSource("org.candour.config.Sample#partnerships")
  void now_and_around_its_deadlines(PartnershipId partnership) {
    BundledExamples bundled = BundledExamples.of(partnership);
    List<Example> examples = bundled.suite().all();
    // An example that is refused, or that only asks, leaves the case that another has left.
    Set<List<Object>> intervals = new HashSet<>();
    for (int i = 0; i < examples.size(); i += SAMPLE_EVERY) {
      Example example =
          bundled.suite().withInheritedActions(examples.get(i), new LinkedHashSet<>());
      ExampleRun run = bundled.runner().afterSetup(example);
      new ExampleActionRunner(run, example).perform(example.when());
      if (run.isCaseOpened()) {
        CaseFile caseFile = run.caseFile();
        for (Instant start : starts(run)) {
          if (intervals.add(List.of(caseFile.journal(), caseFile.appointments().all(), start))) {
            assertSameAtBothEnds(example, caseFile, start);
          }
        }
      }
    }
    assertThat(intervals).isNotEmpty();
  }

  /** Now, and either side of the next limit and of every limit that ends during a day. */
  private static Set<Instant> starts(ExampleRun run) {
    NavigableSet<Instant> limits = new TreeSet<>();
    for (StepDeadline due : run.status().open()) {
      due.dueBefore().ifPresent(limits::add);
      due.opens().ifPresent(opens -> limits.add(opens.reached()));
    }
    Set<Instant> starts = new TreeSet<>(Set.of(run.now()));
    for (Instant limit : limits.tailSet(run.now(), false)) {
      if (starts.size() == 1 || !limit.equals(LondonTime.startOf(LondonTime.dayOf(limit)))) {
        starts.add(limit.minusSeconds(90));
        starts.add(limit);
      }
    }
    return starts;
  }

  private static void assertSameAtBothEnds(Example example, CaseFile caseFile, Instant start) {
    Assessment first = Engine.assess(caseFile, start, start);
    Instant end = Engine.validUntil(caseFile, first).minusNanos(1_000);
    Assessment last = Engine.assess(caseFile, end, end);
    String interval = example.id() + " from " + start + " to " + end;

    assertThat(end).as(interval).isAfterOrEqualTo(start);
    assertThat(first.advancedTo(end)).as(interval).isEqualTo(last);
    assertThat(AccessEngine.parties(caseFile, first))
        .as(interval)
        .isEqualTo(AccessEngine.parties(caseFile, last));
    assertThat(new DerivedCase(caseFile, first).progress())
        .as(interval)
        .isEqualTo(new DerivedCase(caseFile, last).progress());
  }
}
