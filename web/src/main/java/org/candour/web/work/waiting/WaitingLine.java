package org.candour.web.work.waiting;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.ChaseText;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;

/**
 * One task under "Waiting for others". Absent texts are empty.
 *
 * @param kind "Action" or "National deadline"
 * @param about the link to the task, named after its case
 * @param wasDue the date that it missed
 * @param chased the last chase, such as "Called 15 Jan"
 */
public record WaitingLine(
    String name,
    String kind,
    List<Link> about,
    DueLabel due,
    String wasDue,
    String chased,
    String chasedBy,
    String promise) {
  /** What an outside body owes. The task's own name is the business unit's, to record it. */
  public static final String OUTSIDE_REPLY = "Reply to what was sent to them";

  /** Creates the line that a reader outside the business unit gets. */
  public WaitingLine(String name, DueLabel due) {
    this(name, "", List.of(), due, "", "", "", "");
  }

  static WaitingLine of(WaitingItem item, Caller caller, Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    Task task = item.task();
    ListedTask row = item.row();
    String kind = item.isAction() ? "Action" : "";
    return new WaitingLine(
        item.isOutsideReply() ? OUTSIDE_REPLY : row.name(),
        item.national() ? "National deadline" : kind,
        List.of(
            Link.to(
                row.about().isEmpty() ? row.title() : row.about(), WaitingUrls.task(caller, item))),
        task.dueBefore()
            .map(due -> DueLabel.of(due, task.isTarget(), Optional.empty(), now))
            .orElseGet(() -> DueLabel.undated(task.timing().need(), task.timing().since(), now)),
        task.lastDay()
            .filter(day -> row.overdue())
            .map(day -> "Was due " + CaseDates.brief(day, today))
            .orElse(""),
        item.chase()
            .map(last -> ChaseText.last(last, today))
            .orElse(item.contact().isPresent() || item.isOutsideReply() ? "Not chased" : ""),
        item.chase()
            .map(
                last ->
                    "by "
                        + (last.by().equals(caller.user().person().value())
                            ? "you"
                            : item.chasedBy()))
            .orElse(""),
        item.chase().flatMap(last -> ChaseText.promise(last, today)).orElse(""));
  }
}
