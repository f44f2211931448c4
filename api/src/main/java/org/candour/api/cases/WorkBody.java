package org.candour.api.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.view.MeetingRowBody;
import org.candour.casework.request.Lists;
import org.candour.time.When;

/** The work list: tasks due, summary counts and upcoming meetings. */
public record WorkBody(
    Counts counts,
    List<Row> due,
    int page,
    int pages,
    long total,
    Optional<Boolean> more,
    List<MeetingRowBody> meetings,
    List<Request> requests,
    List<ToConfirm> toConfirm)
    implements JsonBody {
  /**
   * A meeting record that the caller has yet to confirm or dispute.
   *
   * @param place the sequence number of the entry based on the meeting
   * @param waits whether the entry takes effect only once confirmed
   */
  public record ToConfirm(String reference, long place, Instant recorded, boolean waits) {}

  /** A case access request awaiting the business unit's decision. */
  public record Request(String reference, String name, When asked) {}

  /** Summary counts. */
  public record Counts(long openCases, long overdue, long dueThisWeek) {}

  /**
   * A task that is due.
   *
   * @param reference the case reference; empty for a recurring obligation outside any case
   * @param body the body a recurring obligation belongs to; empty if none
   * @param duty the recurring duty outside any review; absent for a meeting
   * @param nobody a message, if no user is available to do the task
   */
  public record Row(
      String reference,
      String title,
      String stepName,
      String rule,
      String owesName,
      Instant dueBefore,
      boolean overdue,
      boolean mine,
      Optional<String> body,
      Optional<String> duty,
      Optional<String> nobody) {
    static Row of(Lists.WorkRow row) {
      return new Row(
          row.reference(),
          row.title(),
          row.stepName(),
          row.rule(),
          row.owesName(),
          row.dueBefore(),
          row.overdue(),
          row.mine(),
          row.outside().map(Lists.Outside::body),
          row.outside().flatMap(Lists.Outside::duty),
          row.nobody());
    }
  }

  static WorkBody of(Lists.Work work) {
    return of(work, Optional.empty());
  }

  static WorkBody capped(Lists.Work work) {
    return of(work, Optional.of(work.due().more()));
  }

  private static WorkBody of(Lists.Work work, Optional<Boolean> more) {
    Lists.Counts counts = work.counts();
    return new WorkBody(
        new Counts(counts.openCases(), counts.overdue(), counts.dueThisWeek()),
        work.due().rows().stream().map(Row::of).toList(),
        work.due().number(),
        work.due().pages(),
        work.due().total(),
        more,
        work.meetings().stream().map(MeetingRowBody::of).toList(),
        work.requests().stream().map(r -> new Request(r.reference(), r.name(), r.asked())).toList(),
        work.toConfirm().stream()
            .map(r -> new ToConfirm(r.reference(), r.place(), r.recorded(), r.waits()))
            .toList());
  }
}
