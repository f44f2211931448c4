package org.candour.web.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Officer;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.OfficerLabels;
import org.candour.web.common.Urls;

/**
 * A task in a list.
 *
 * @param about the case, group or other thing that it concerns; may be empty
 */
public record TaskLine(String name, String href, String about, DueLabel due) {
  public static TaskLine of(ListedTask task, Caller caller, Instant now) {
    String wasDue =
        task.timing()
            .dueBefore()
            .filter(due -> task.timing().overdue())
            .map(
                due -> "was due " + CaseDates.brief(LondonTime.lastDay(due), LondonTime.dayOf(now)))
            .orElse("");
    return new TaskLine(
        task.name(),
        href(task, caller),
        join(". ", join(", ", about(task.about(), task.reference(), caller), wasDue), task.note()),
        due(task, now));
  }

  /**
   * Makes a row of Mine or Team. Mine says whose a task is only if it is not the reader's.
   *
   * @param officers whose each task is, unless it is everyone's
   */
  static TaskLine ofUnit(
      ListedTask task,
      Map<ListedTask, Officer> officers,
      TeamTasks.Whose whose,
      Caller caller,
      Instant now) {
    TaskLine line = of(task, caller, now);
    PersonId reader = caller.user().person();
    boolean team = whose == TeamTasks.Whose.TEAM;
    String officer =
        Optional.ofNullable(officers.get(task))
            .map(
                found ->
                    team || !found.person().equals(reader)
                        ? OfficerLabels.ofTask(found, reader)
                        : "")
            .orElse(team ? "Anyone’s task" : "");
    // This week has the national deadline until it is missed.
    String about =
        Stream.of(
                task.isOverdueNational() ? "National deadline" : "",
                line.about(),
                task.isFrom(ListedTask.Source.TO_DO) ? "To-do" : "",
                officer)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    boolean plain =
        !task.overdue() && task.timing().dueBefore().isEmpty() && task.timing().status().isEmpty();
    return new TaskLine(
        line.name(), line.href(), about, plain ? new DueLabel(line.due().text(), "") : line.due());
  }

  static String href(ListedTask task, Caller caller) {
    return Urls.inPartnership(caller) + task.path();
  }

  /** A name is enough to tell a case by. Initials need its reference. */
  static String about(String subject, String reference, Caller caller) {
    return caller.canSeeNamesInLists() && !subject.isEmpty()
        ? subject
        : join(", ", subject, reference);
  }

  static String join(String separator, String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + separator + second;
  }

  private static DueLabel due(ListedTask task, Instant now) {
    ListedTask.Timing timing = task.timing();
    if (timing.overdue()) {
      return new DueLabel("Overdue", "late");
    }
    if (timing.status().isPresent()) {
      return new DueLabel(timing.status().get(), "soon");
    }
    if (timing.dueBefore().isPresent()) {
      // A date that passes without the task being overdue is a target.
      return DueLabel.of(timing.dueBefore().get(), true, Optional.empty(), now);
    }
    LocalDate today = LondonTime.dayOf(now);
    return task.kind() == ListedTask.Kind.WORK
        ? DueLabel.undated(task.need(), timing.since().orElse(today), now)
        : new DueLabel(
            timing
                .since()
                .map(
                    day -> "Arrived " + (day.equals(today) ? "today" : CaseDates.brief(day, today)))
                .orElse("To do"),
            "soon");
  }
}
