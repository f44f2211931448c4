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
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.UnconfirmedAttendanceRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.meetings.MinutesStatus;

/** Lists the meetings whose record the user still has to confirm. */
record PendingConfirmationQuery(RequestContext request) {
  /** How long a confirmation request stays on the list. */
  private static final Duration MAX_AGE = Duration.ofDays(28);

  /**
   * How long a record that already counts is offered for checking. Its case goes on offering it.
   */
  private static final Duration MAX_OPTIONAL_AGE = Duration.ofDays(7);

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
                Integer.MAX_VALUE)
            .stream()
            .filter(row -> row.waits() || row.at().isAfter(request.now().minus(MAX_OPTIONAL_AGE)))
            .toList();
    Map<String, StoredCase> cases =
        accessibleCases(rows.stream().map(UnconfirmedAttendanceRow::caseId).distinct().toList());
    Map<String, List<JournalEntry>> bodies = new HashMap<>();
    return rows.stream()
        .flatMap(
            row ->
                Stream.ofNullable(cases.get(row.caseId()))
                    .filter(
                        listed ->
                            row.waits() || !hasConfirmedMinutes(listed, row.sequence(), bodies))
                    .map(
                        listed ->
                            new ListRows.ToConfirm(
                                listed.reference(), row.sequence(), row.at(), row.waits())))
        .toList();
  }

  /**
   * Confirmed minutes settle who was there, so nothing is left to check.
   *
   * @param bodies the journals read so far, by body
   */
  private boolean hasConfirmedMinutes(
      StoredCase listed, long sequence, Map<String, List<JournalEntry>> bodies) {
    return listed
        .caseFile()
        .journal()
        .find(sequence)
        .flatMap(known -> known.event().basedOnSitting())
        .filter(
            sitting ->
                !MinutesStatus.in(
                        sitting.meeting(), bodies.computeIfAbsent(sitting.body(), this::journalOf))
                    .confirmed()
                    .isEmpty())
        .isPresent();
  }

  private List<JournalEntry> journalOf(String body) {
    return request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body)).entries();
  }

  /** Loads the cases in one batch, and returns by id those that the user can open. */
  private Map<String, StoredCase> accessibleCases(List<String> caseIds) {
    List<CaseRow> rows = request.tx().cases().byIds(request.partnership(), caseIds);
    List<StoredCase> cases = request.data().cases().listed(rows);
    Map<String, StoredCase> accessible = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      if (hasAccess(cases.get(i))) {
        accessible.put(rows.get(i).id(), cases.get(i));
      }
    }
    return accessible;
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
