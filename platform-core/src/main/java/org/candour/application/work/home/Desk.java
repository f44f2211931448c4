package org.candour.application.work.home;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.work.worklist.TeamTasks;

/**
 * What only the business unit's home page has.
 *
 * @param whose which list of tasks the page has
 * @param otherTotal how many tasks the other list has; empty if either list is too long to count it
 * @param officers whose each listed task is, unless it is everyone's
 * @param leads the lead officers of the listed cases, by reference
 * @param overdueTasks how many of the unit's own tasks are overdue
 */
public record Desk(
    TeamTasks.Whose whose,
    Optional<Long> otherTotal,
    Map<ListedTask, Officer> officers,
    Map<String, Officer> leads,
    long overdueTasks,
    Waiting waiting,
    Week week) {
  /** The most of others' tasks that are counted. A higher count means only that there are more. */
  public static final int COUNT_CAP = 50;

  /** How many tasks others owe that are overdue, or due within ten working days. */
  public record Waiting(long overdue, long soon) {}

  /**
   * Today and the next four working days.
   *
   * @param national the national deadlines in that time, after those that others have missed
   * @param owed the first tasks that others owe in that time
   * @param promised those of the same, or of the overdue tasks, that are promised for another day
   *     in it
   */
  public record Week(
      List<ListedTask> national,
      List<ListRows.MeetingRow> meetings,
      List<ListedTask> owed,
      Map<ListedTask, LocalDate> promised) {}
}
