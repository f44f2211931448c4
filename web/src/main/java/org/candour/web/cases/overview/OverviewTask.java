package org.candour.web.cases.overview;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.AwaitedOwners;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.TaskLinks;
import org.candour.web.work.worklist.TaskLine;

/**
 * One of the reader's own tasks on the case overview.
 *
 * @param button the label of the button that starts it
 * @param detail whom it is about or for, and whether its date is only a target; may be empty
 * @param review the type of its review; empty unless the case has several
 */
public record OverviewTask(
    String name, String href, String button, String detail, String review, DueLabel due) {

  private static final int LONGEST_BUTTON = 32;

  static List<OverviewTask> all(CaseTaskList tasks) {
    return tasks.rows().stream().map(row -> of(row, tasks.view())).toList();
  }

  private static OverviewTask of(CaseTaskList.Row row, CaseView view) {
    TaskLine line = TaskLine.of(row.listed(), view.caller(), view.assessment().about());
    return new OverviewTask(
        line.name(),
        new TaskLinks(view).url(row),
        button(row),
        row.task().map(task -> detail(task, view)).orElse(""),
        row.task()
            .filter(task -> view.assessment().reviews().size() > 1)
            .flatMap(task -> view.assessment().review(task.review()))
            .filter(review -> !review.type().isOfCase())
            .map(ReviewName::of)
            .orElse(""),
        row.task()
            .filter(
                task -> !task.isAtMeetingOn(view.assessment().about()) || row.listed().overdue())
            .map(task -> due(task, view))
            .orElse(line.due()));
  }

  private static String detail(Task task, CaseView view) {
    Instant now = view.assessment().about();
    LocalDate today = LondonTime.dayOf(now);
    Optional<String> group =
        view.assessment()
            .step(task.review(), task.step())
            .flatMap(step -> step.takenBy(view.assessment().facts()))
            .filter(
                party ->
                    task.kind() != Task.Kind.PREPARE_REPORT
                        && (party instanceof Owner.OfBody || party instanceof Owner.AgencyTagged))
            .map(party -> "For " + party.displayText() + ".");
    Optional<String> date =
        task.lastDay()
            .filter(day -> task.isTarget())
            .map(
                day ->
                    (DueDates.hasPassed(day, today) ? "The target was " : "The target is ")
                        + CaseDates.full(day, today)
                        + ".");
    Optional<String> about = SubjectView.about(task, view);
    Optional<String> owners =
        AwaitedOwners.of(view, task.review(), task.step())
            .filter(text -> task.dueBefore().isPresent())
            .map(text -> text + ".");
    return Stream.of(about, owners, group, date)
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" "));
  }

  static DueLabel due(Task task, CaseView view) {
    Instant now = view.assessment().about();
    Optional<String> lateBy =
        view.assessment().open().stream()
            .filter(
                due -> due.step().equals(task.step()) && due.dueBefore().equals(task.dueBefore()))
            .findFirst()
            .flatMap(due -> due.late(now));
    return task.dueBefore()
        .map(before -> DueLabel.of(before, task.isTarget(), lateBy, now))
        .or(
            () ->
                AwaitedOwners.of(view, task.review(), task.step())
                    .map(text -> new DueLabel(text, "")))
        .or(() -> task.timing().need().map(need -> DueLabel.needed(need, now)))
        .orElseGet(() -> new DueLabel("", ""));
  }

  private static String button(CaseTaskList.Row row) {
    if (row.task()
        .map(Task::kind)
        .filter(kind -> kind == Task.Kind.BOOK || kind == Task.Kind.BOOK_AHEAD)
        .isPresent()) {
      return "Book a meeting";
    }
    if (row.task().filter(Task::isPaused).isPresent()) {
      return "Open this task";
    }
    String name = row.listed().name();
    return name.length() <= LONGEST_BUTTON ? name : "Start this task";
  }
}
