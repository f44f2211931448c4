package org.candour.casework.closure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.casework.request.Request;
import org.candour.casework.request.StoredCase;
import org.candour.casework.store.CaseRow;
import org.candour.engine.Engine;
import org.candour.engine.closure.MovedDate;
import org.candour.engine.closure.MovedDates;
import org.candour.engine.progress.CaseFile;
import org.candour.time.WorkingCalendar;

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
record Forecast(
    int cases,
    List<Foretold.Moved> moved,
    List<Foretold.Moved> stay,
    List<Foretold.Misplaced> outOfOrder,
    boolean clears) {
  private static final int TOGETHER = 200;

  static Forecast of(Request request, WorkingCalendar calendar) {
    List<Foretold.Moved> moved = new ArrayList<>();
    List<Foretold.Misplaced> outOfOrder = new ArrayList<>();
    int cases = 0;
    boolean clears = false;
    List<CaseRow> rows = after(request, "");
    while (!rows.isEmpty()) {
      for (StoredCase one : request.data().storedCases(rows)) {
        MovedDates dates = Engine.moved(one.caseFile(), calendar, request.now());
        clears |= dates.all().stream().anyMatch(Forecast::clears);
        if (opens(request, one.caseFile())) {
          cases++;
          dates.all().forEach(date -> moved.add(new Foretold.Moved(one.reference(), date)));
          dates
              .outOfOrder()
              .forEach(its -> outOfOrder.add(new Foretold.Misplaced(one.reference(), its)));
        }
      }
      rows = after(request, rows.get(rows.size() - 1).id());
    }
    moved.sort(Comparator.comparing(Foretold.Moved::date, MovedDate.FIRST));
    return new Forecast(
        cases,
        moved.stream().filter(one -> !one.date().stays()).toList(),
        moved.stream().filter(one -> one.date().stays()).toList(),
        outOfOrder,
        clears);
  }

  private static List<CaseRow> after(Request request, String id) {
    return request.tx().cases().openAfter(request.partnership(), id, TOGETHER);
  }

  /** Only the business unit calls this, so only a conflict of interest can deny access. */
  private static boolean opens(Request request, CaseFile caseFile) {
    return !Engine.access(caseFile).excluded().containsKey(request.person());
  }

  private static boolean clears(MovedDate date) {
    return date.change() == MovedDate.Change.NO_LONGER_OVERDUE;
  }
}
