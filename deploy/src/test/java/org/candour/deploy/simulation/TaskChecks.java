package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.candour.api.work.worklist.CaseTasksResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.tasks.PlanTasks;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/** What must be true of the task lists throughout a simulation. */
record TaskChecks(World world) implements Observer {

  @Override
  public void changed(CaseState state) {
    for (Task task : state.current()) {
      if (state.owners(task, world.cast().everyone()).findAny().isEmpty()
          && !awaitsNewContact(state, task)
          && !awaitsInvitation(state, task)) {
        throw new AssertionError(state.reference() + ": nobody can do " + task);
      }
    }
    for (ReviewStatus review : state.assessment().reviews()) {
      List<Task> tasks =
          state.tasks().stream().filter(task -> task.review().equals(review.review())).toList();
      if (CaseState.hasEnded(review)) {
        assertThat(tasks)
            .as("%s: tasks of an ended review", state.reference())
            .allMatch(task -> outlivesReview(state, task));
      } else if (tasks.stream()
              .noneMatch(task -> task.isCurrent(state.now()) || task.isAhead(state.now()))
          && state.liveActions().isEmpty()
          && state.current().stream().noneMatch(task -> task.concerns(review.review()))) {
        throw new AssertionError(
            state.reference()
                + " has no next task and no stated wait. Outstanding: "
                + outstanding(review));
      }
    }
  }

  /** An agency whose contact has gone cannot answer until the business unit names another. */
  private static boolean awaitsNewContact(CaseState state, Task task) {
    // The contact for a question is named on the return that it is about.
    String step =
        QuestionTasks.questionOf(task)
            .flatMap(id -> AgencyQuestion.find(state.file().journal(), state.assessment(), id))
            .map(question -> question.asked().step())
            .orElse(task.step());
    return task.kind().isForAgency()
        && state.current().stream()
            .anyMatch(
                other ->
                    other.kind() == Task.Kind.CHASE
                        && other.isTarget()
                        && other.step().equals(step));
  }

  /** A reviewer who was appointed outside cannot act until the business unit invites them. */
  private static boolean awaitsInvitation(CaseState state, Task task) {
    return state.current().stream()
        .filter(other -> other.review().equals(task.review()))
        .flatMap(other -> state.step(other).stream())
        .anyMatch(
            status ->
                status.doneOutside()
                    && status.step() instanceof Step.Obligation duty
                    && duty.appoints()
                        .filter(post -> task.owner().code().equals("post:" + post))
                        .isPresent());
  }

  private static boolean outlivesReview(CaseState state, Task task) {
    return task.kind() == Task.Kind.ANSWER_CHALLENGE
        || task.step().equals(PlanTasks.RECOMMENDATIONS)
        || state
            .step(task)
            .filter(step -> step.step().guard().evenWhenClosed() || step.owedAfterDecision())
            .isPresent();
  }

  private static List<String> outstanding(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> !step.isDone())
        .limit(6)
        .map(
            step ->
                step.step().id()
                    + " "
                    + step.state()
                    + step.waitsFor().stream().map(Reason::message).toList())
        .toList();
  }

  @Override
  public void opened(CaseView view) {
    Instant now = view.assessment().about();
    List<String> own =
        view.tasks().stream()
            .filter(shown -> shown.isToDo(now))
            .map(VisibleTask::task)
            .sorted(Task.mostUrgent(now))
            .map(TaskList::line)
            .toList();

    assertThat(CaseTasksResponse.of(CaseTaskList.of(view)).yours())
        .as("the API, against the case")
        .map(
            task ->
                TaskList.line(task.review().orElse(ReviewType.OF_CASE), task.step(), task.name()))
        .isEqualTo(own);
  }

  /** A task must go. One that recurs or covers several things may instead get a new date. */
  @Override
  public void performed(Task task, CaseState before, CaseState after) {
    boolean settledOne =
        task.kind() == Task.Kind.RECHECK
            && !after.assessment().workList().containsAll(before.assessment().workList());
    if (isSentBack(task, after)) {
      return; // its owner may be the one who has to do the work again
    }
    assertThat(after.current())
        .as("tasks after %s was done", task.name())
        .noneMatch(
            left ->
                !settledOne
                    && left.code().equals(task.code())
                    && left.kind() == task.kind()
                    && left.name().equals(task.name())
                    && left.timing().equals(task.timing()));
  }

  private static boolean isSentBack(Task task, CaseState after) {
    List<JournalEntry> journal = after.file().journal();
    return journal.get(journal.size() - 1).event() instanceof DecisionEvent.DecisionMade made
        && after
            .step(task)
            .filter(status -> !status.step().effect(made.option()).reopens().isEmpty())
            .isPresent();
  }
}
