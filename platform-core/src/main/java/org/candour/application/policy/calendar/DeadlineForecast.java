package org.candour.application.policy.calendar;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.AccessEngine;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.calendar.MovedDate;
import org.candour.engine.calendar.MovedDates;

/**
 * Recalculates the deadlines of every open case against an alternative calendar.
 *
 * <p>It uses the same code as the real recalculation, so the forecast matches the outcome.
 *
 * @param cases the number of open cases the caller can access
 * @param moved the deadlines in those cases that would move
 * @param stay the deadlines that do not move because closed days count towards their limit
 * @param outOfOrder the steps that would become due after a step that depends on them
 * @param clears whether anything in any case would stop being overdue
 */
record DeadlineForecast(
    int cases,
    List<ClosureImpact.Moved> moved,
    List<ClosureImpact.Moved> stay,
    List<ClosureImpact.Misplaced> outOfOrder,
    boolean clears) {
  private static final int BATCH_SIZE = 200;

  static DeadlineForecast of(RequestContext request, WorkingCalendar calendar) {
    List<ClosureImpact.Moved> moved = new ArrayList<>();
    List<ClosureImpact.Misplaced> outOfOrder = new ArrayList<>();
    int cases = 0;
    boolean clears = false;
    List<CaseRow> rows = after(request, "");
    while (!rows.isEmpty()) {
      for (StoredCase storedCase : request.data().cases().inBatches(rows)) {
        MovedDates dates =
            ScheduleEngine.movedDates(storedCase.caseFile(), calendar, request.now());
        clears |= dates.all().stream().anyMatch(DeadlineForecast::clears);
        if (hasAccess(request, storedCase.caseFile())) {
          cases++;
          dates
              .all()
              .forEach(date -> moved.add(new ClosureImpact.Moved(storedCase.reference(), date)));
          dates
              .outOfOrder()
              .forEach(
                  deadlineOrderConflict ->
                      outOfOrder.add(
                          new ClosureImpact.Misplaced(
                              storedCase.reference(), deadlineOrderConflict)));
        }
      }
      rows = after(request, rows.get(rows.size() - 1).id());
    }
    moved.sort(Comparator.comparing(ClosureImpact.Moved::date, MovedDate.FIRST));
    return new DeadlineForecast(
        cases,
        moved.stream().filter(deadline -> !deadline.date().isUnchanged()).toList(),
        moved.stream().filter(deadline -> deadline.date().isUnchanged()).toList(),
        outOfOrder,
        clears);
  }

  private static List<CaseRow> after(RequestContext request, String id) {
    return request.tx().cases().openAfter(request.partnership(), id, BATCH_SIZE);
  }

  /** Only the business unit calls this, so only a conflict of interest can deny access. */
  private static boolean hasAccess(RequestContext request, CaseFile caseFile) {
    return !AccessEngine.access(caseFile).excluded().containsKey(request.person());
  }

  private static boolean clears(MovedDate date) {
    return date.change() == MovedDate.Change.NO_LONGER_OVERDUE;
  }
}
