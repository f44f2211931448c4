package org.candour.application.work.worklist;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.UnconfirmedAttendanceRow;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessDecision;

/** Lists the meetings whose record the user still has to confirm. */
record PendingConfirmationQuery(RequestContext request) {
  /** How long a confirmation request stays on the list. */
  private static final Duration MAX_AGE = Duration.ofDays(28);

  List<ListRows.ToConfirm> all() {
    List<UnconfirmedAttendanceRow> rows =
        request
            .tx()
            .confirmations()
            .of(
                request.partnership(),
                request.person(),
                request.caller().inBusinessUnit(),
                request.now().minus(MAX_AGE),
                Integer.MAX_VALUE);
    Map<String, String> references =
        accessibleReferences(
            rows.stream().map(UnconfirmedAttendanceRow::caseId).distinct().toList());
    return rows.stream()
        .flatMap(
            row ->
                Stream.ofNullable(references.get(row.caseId()))
                    .map(
                        reference ->
                            new ListRows.ToConfirm(
                                reference, row.sequence(), row.at(), row.waits())))
        .toList();
  }

  /**
   * Loads the cases in one batch, and returns by id the references of those that the user can open.
   */
  private Map<String, String> accessibleReferences(List<String> caseIds) {
    List<CaseRow> rows = request.tx().cases().byIds(request.partnership(), caseIds);
    List<StoredCase> cases = request.data().cases().listed(rows);
    Map<String, String> references = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      if (hasAccess(cases.get(i))) {
        references.put(rows.get(i).id(), rows.get(i).reference());
      }
    }
    return references;
  }

  private boolean hasAccess(StoredCase listed) {
    return listed
        .view(
            request,
            AccessDecision.class,
            assessment -> Engine.checkAccess(listed.caseFile(), assessment, request.person()))
        .open();
  }
}
