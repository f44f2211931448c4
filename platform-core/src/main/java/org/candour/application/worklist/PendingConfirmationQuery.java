package org.candour.application.worklist;

import java.time.Duration;
import java.util.List;
import org.candour.application.request.ListRows;
import org.candour.application.request.RequestContext;
import org.candour.application.store.UnconfirmedAttendanceRow;

/** Lists the meetings whose record the user still has to confirm. */
record PendingConfirmationQuery(RequestContext request) {
  /** How long a confirmation request stays on the list. */
  private static final Duration MAX_AGE = Duration.ofDays(28);

  List<ListRows.ToConfirm> all() {
    return request
        .tx()
        .confirmations()
        .of(
            request.partnership(),
            request.person(),
            request.caller().inBusinessUnit(),
            request.now().minus(MAX_AGE),
            Integer.MAX_VALUE)
        .stream()
        .filter(row -> request.hasAccess(row.caseId()))
        .flatMap(
            row ->
                request.tx().cases().byId(request.partnership(), row.caseId()).stream()
                    .map(caseRow -> toListRow(row, caseRow.reference())))
        .toList();
  }

  private static ListRows.ToConfirm toListRow(UnconfirmedAttendanceRow row, String reference) {
    return new ListRows.ToConfirm(reference, row.place(), row.at(), row.waits());
  }
}
