package org.candour.api.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.view.MeetingRowBody;
import org.candour.casework.request.Lists;
import org.candour.time.When;

/** What is due, with the counts and the meetings ahead. */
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
   * A meeting of a case of which whoever asks has not said whether its record is right.
   *
   * @param place the entry that rests on it
   * @param waits whether that counts only once it is confirmed
   */
  public record ToConfirm(String reference, long place, Instant recorded, boolean waits) {}

  /** A request to open a case that waits for the business unit. */
  public record Request(String reference, String name, When asked) {}

  /** How much there is. */
  public record Counts(long openCases, long overdue, long dueThisWeek) {}

  /**
   * One thing that is due.
   *
   * @param reference the case; empty for what comes round outside any
   * @param body the body with which it comes round; empty where it stands with none
   * @param duty the duty outside any one review; absent for a meeting
   * @param nobody that there is nobody to do it, in words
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
