package org.candour.config.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.TaskTargets;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Puts a target on every step that can have one. The short suite takes a fixed sample of cases. */
@Tag("sampled")
@DisplayName("Targets in a bundled example's case")
class ExampleTargetsTest {
  private static final int SAMPLE_EVERY = Boolean.getBoolean("candour.test.whole") ? 1 : 10;

  @ParameterizedTest
  @MethodSource("org.candour.config.Sample#partnerships")
  void change_no_deadline_figure_or_access_and_make_nothing_overdue(PartnershipId partnership) {
    BundledExamples bundled = BundledExamples.of(partnership);
    List<Example> examples = bundled.suite().all();
    long dated = 0;
    for (int i = 0; i < examples.size(); i += SAMPLE_EVERY) {
      Example example =
          bundled.suite().withInheritedActions(examples.get(i), new LinkedHashSet<>());
      ExampleRun run = bundled.runner().afterSetup(example);
      new ExampleActionRunner(run, example).perform(example.when());
      if (run.isCaseOpened()) {
        dated +=
            compare(
                example.id(),
                run.caseFile(),
                withTargets(run),
                run.now().plus(Duration.ofDays(120)));
      }
    }
    assertThat(dated).as("tasks that were given a target").isPositive();
  }

  private static CaseFile withTargets(ExampleRun run) {
    CaseFile file = run.caseFile();
    EntryMetadata last = file.journal().get(file.journal().size() - 1).metadata();
    Instant later = run.now().plus(Duration.ofDays(30));
    var metadata =
        new EntryMetadata(
            new AtInstant(later),
            later,
            last.by(),
            EntryBasis.ACT,
            last.framework(),
            last.calendar());
    for (ReviewStatus review : run.status().reviews()) {
      for (StepStatus step : review.steps()) {
        if (TaskTargets.canHaveTarget(review, step)) {
          var set =
              new TargetEvent.TargetSet(
                  review.review(), step.step().id(), Optional.of(run.today()));
          file =
              file.plus(
                  new JournalEntry(
                      file.subject(), file.journal().size() + 1L, metadata, set, Verdict.plain()));
        }
      }
    }
    return file;
  }

  /** Returns how many tasks have a target. */
  private static long compare(String example, CaseFile plain, CaseFile targeted, Instant at) {
    Assessment before = Engine.assess(plain, at, at);
    Assessment after = Engine.assess(targeted, at, at);
    List<Task> tasks = new CaseTasks(targeted, after).all();

    assertThat(after.open()).as(example).isEqualTo(before.open());
    assertThat(new CaseSummariser(targeted, after).summarise("case"))
        .as(example)
        .isEqualTo(new CaseSummariser(plain, before).summarise("case"));
    assertThat(AccessEngine.parties(targeted, after))
        .as(example)
        .isEqualTo(AccessEngine.parties(plain, before));
    assertThat(overdue(tasks, at))
        .as(example)
        .isEqualTo(overdue(new CaseTasks(plain, before).all(), at));
    return tasks.stream()
        .filter(task -> task.timing().due().filter(Task.Due::isSetByUnit).isPresent())
        .count();
  }

  private static List<String> overdue(List<Task> tasks, Instant at) {
    return tasks.stream().filter(task -> task.isOverdue(at)).map(Task::code).sorted().toList();
  }
}
