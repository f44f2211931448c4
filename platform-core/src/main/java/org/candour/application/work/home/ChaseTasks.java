package org.candour.application.work.home;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.home.ListedTask.Kind;
import org.candour.application.work.home.ListedTask.Timing;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.rule.Sentence;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * The business unit's tasks of chasing other people's overdue work in cases. Each lasts until that
 * work is done. The procedure has its own task for chasing a return.
 */
record ChaseTasks(TaskQuery inCases) {
  /** The most overdue tasks that are chased one by one. */
  private static final int MOST = 20;

  Stream<ListedTask> all() {
    List<ListRows.OpenTask> overdue = inCases.overdueOfOthers(MOST + 1);
    List<ListedTask> tasks = new ArrayList<>(oneByOne(overdue.stream().limit(MOST)).toList());
    if (overdue.size() > MOST) {
      tasks.add(
          new ListedTask(
              Kind.CHASE,
              "Chase other overdue tasks",
              "",
              "/work?whose=all&due=overdue",
              Timing.OVERDUE));
    }
    return tasks.stream();
  }

  /** Returns those of one case, which are what {@link TaskQuery#overdueOfOthers} finds in it. */
  static Stream<ListedTask> in(CaseView view) {
    if (!view.caller().inBusinessUnit()) {
      return Stream.empty();
    }
    Instant now = view.assessment().about();
    Set<List<String>> ownSteps =
        view.tasks().stream()
            .filter(VisibleTask::own)
            .map(own -> List.of(own.task().review(), own.task().step()))
            .collect(Collectors.toSet());
    return oneByOne(
        view.tasks().stream()
            .map(VisibleTask::task)
            .filter(
                task ->
                    task.isCurrent(now) && task.isOverdue(now) && task.kind() != Task.Kind.RETURN)
            .filter(task -> !ownSteps.contains(List.of(task.review(), task.step())))
            .map(task -> new ListRows.OpenTask(view.reference(), "", task)));
  }

  private static Stream<ListedTask> oneByOne(Stream<ListRows.OpenTask> overdue) {
    return overdue
        .collect(
            Collectors.groupingBy(
                row -> List.of(row.reference(), row.task().review(), row.task().step()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(ChaseTasks::chase);
  }

  private static ListedTask chase(List<ListRows.OpenTask> sameWork) {
    ListRows.OpenTask first = sameWork.get(0);
    Task task = first.task();
    String owners =
        sameWork.size() == 1
            ? task.owner().name()
            : sameWork.size() + (task.kind().isForAgency() ? " agencies" : " people");
    // A policy may name a step with a noun, which cannot follow "to".
    String joiner = task.kind().isStep() ? ": " : " to ";
    return new ListedTask(
        Kind.CHASE,
        "Chase " + owners + joiner + Sentence.uncapitalise(task.name()),
        first.reference(),
        first.subject(),
        "",
        TaskPaths.of("cases", first.reference())
            + QuestionTasks.questionOf(task).map(id -> "/questions/" + id).orElse(""),
        new Timing(task.dueBefore(), true, Optional.empty(), Optional.empty()));
  }
}
