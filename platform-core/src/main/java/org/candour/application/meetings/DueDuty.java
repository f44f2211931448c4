package org.candour.application.meetings;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.Ids;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.BodyFile;

/**
 * A recurring duty that is outstanding, whether or not anyone has it as a task.
 *
 * @param dates the last day of its oldest outstanding period
 */
public record DueDuty(RecurringDuty duty, DueDates dates) {

  /** Returns each outstanding duty once, from one query of the deadline rows. */
  public static List<DueDuty> all(RequestContext request) {
    Collection<RecurringDuty> duties = request.caller().framework().duties().values();
    if (duties.isEmpty()) {
      return List.of();
    }
    List<DueRow> rows =
        request
            .tx()
            .dueDates()
            .ofBodies(
                request.partnership(),
                duties.stream()
                    .map(duty -> Ids.ofBody(duty.body().orElse(BodyFile.NO_BODY)))
                    .distinct()
                    .toList());
    return duties.stream()
        .flatMap(
            duty ->
                rows.stream()
                    .filter(row -> row.step().equals(duty.id()))
                    .map(row -> LondonTime.lastDay(row.dueAt()))
                    .min(Comparator.naturalOrder())
                    .map(day -> new DueDuty(duty, DueDates.of(day)))
                    .stream())
        .toList();
  }

  public static List<DueDuty> overdue(RequestContext request) {
    return all(request).stream()
        .filter(due -> due.dates.isOverdue(LondonTime.dayOf(request.now())))
        .toList();
  }
}
