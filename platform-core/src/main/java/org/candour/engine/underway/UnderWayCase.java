package org.candour.engine.underway;

import java.util.Comparator;
import java.util.List;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;

/**
 * The case that past work would become.
 *
 * @param refusals why it cannot be stored; empty if it can
 */
public record UnderWayCase(
    UnderWayOutline outline,
    PastWork work,
    CaseFile caseFile,
    Assessment assessment,
    List<Reason> refusals) {
  public UnderWayCase {
    refusals = List.copyOf(refusals);
  }

  public ReviewStatus review() {
    return assessment.reviews().get(0);
  }

  /** Whether to ask about a step: it applies, and no main decision has yet to open its branch. */
  public boolean offers(ListedStep listed) {
    Dependencies dependencies = new Dependencies(outline.type());
    return listed.applies(assessment)
        && ReviewOutcome.mainDecisions(outline.type()).stream()
            .filter(decision -> !review().step(decision.id()).orElseThrow().isDone())
            .noneMatch(decision -> dependencies.followsOutcome(listed.step(), decision));
  }

  /** Whether the review has gone beyond a stage, going by the dates given. */
  public boolean hasPassed(UnderWayOutline.Stage stage) {
    List<UnderWayOutline.Stage> stages = outline.stages();
    List<ListedStep> key =
        stage.steps().stream().filter(step -> step.needsDate() && offers(step)).toList();
    return work.finishedStages().contains(stage.name())
        || (key.stream().anyMatch(step -> step.step() instanceof Step.Decision)
            && key.stream().allMatch(step -> work.of(step).isPresent()))
        || stages.stream()
            .skip(stages.indexOf(stage) + 1L)
            .flatMap(later -> later.steps().stream())
            .anyMatch(step -> work.of(step).isPresent() && !isSideTask(step));
  }

  /**
   * Whether a stage is still some way off: it follows the decision, and nothing in it can start.
   */
  public boolean isAhead(UnderWayOutline.Stage stage) {
    return ReviewOutcome.of(review()).isPresent()
        && outline.stages().stream()
            .limit(outline.stages().indexOf(stage))
            .anyMatch(earlier -> !hasPassed(earlier))
        && stage.steps().stream()
            .filter(this::offers)
            .allMatch(listed -> status(listed).state() == StepStatus.State.WAITS);
  }

  /** Returns the first deadline of each step that is still owed, soonest first. */
  public List<StepDeadline> deadlines() {
    return assessment
        .steps()
        .flatMap(
            step ->
                step.due().stream()
                    .filter(due -> due.isOpen() && due.dueBefore().isPresent())
                    .min(
                        Comparator.comparing(StepDeadline::target)
                            .thenComparing(StepDeadline.SOONEST))
                    .stream())
        .sorted(StepDeadline.SOONEST)
        .toList();
  }

  /** Returns the tasks that could be started straight away, in order of rank. */
  public List<Task> tasks() {
    return new CaseTasks(caseFile, assessment)
        .all().stream().filter(task -> task.isCurrent(assessment.about())).toList();
  }

  private StepStatus status(ListedStep listed) {
    return listed.pathwayIn(assessment).step(listed.step().id()).orElseThrow();
  }

  private boolean isSideTask(ListedStep listed) {
    return ReviewProgress.stagesOf(outline.type()).values().stream()
        .noneMatch(steps -> steps.contains(listed.step()));
  }
}
