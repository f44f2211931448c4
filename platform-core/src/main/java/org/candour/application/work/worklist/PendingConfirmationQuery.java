package org.candour.application.work.worklist;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.UnconfirmedAttendanceRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.engine.meetings.MinutesStatus;

/** Lists the meetings whose record the user still has to confirm. */
record PendingConfirmationQuery(RequestContext request) {
  /** How long the API's work list offers a record that already counts. */
  private static final Duration MAX_OPTIONAL_AGE = Duration.ofDays(7);

  List<ListRows.ToConfirm> all() {
    return find(request.now().minus(MAX_OPTIONAL_AGE));
  }

  /** Returns the records that hold up a decision, however old they are. */
  List<ListRows.ToConfirm> required() {
    return find(request.now()).stream().filter(ListRows.ToConfirm::waits).toList();
  }

  private List<ListRows.ToConfirm> find(Instant optionalSince) {
    List<UnconfirmedAttendanceRow> rows =
        request
            .tx()
            .confirmations()
            .of(
                request.partnership(),
                request.person(),
                request.caller().inBusinessUnit(),
                Instant.EPOCH,
                optionalSince);
    CaseListings listings = request.listings();
    Map<String, CaseListings.Listed> cases =
        listings.of(rows.stream().map(UnconfirmedAttendanceRow::caseId).toList());
    cases.values().removeIf(listed -> !listings.opens(listed));
    List<UnconfirmedAttendanceRow> open =
        rows.stream().filter(row -> cases.containsKey(row.caseId())).toList();
    Set<UnconfirmedAttendanceRow> settled =
        inConfirmedMinutes(open.stream().filter(row -> !row.waits()).toList());
    return open.stream()
        .filter(row -> !settled.contains(row))
        .map(
            row ->
                new ListRows.ToConfirm(
                    Objects.requireNonNull(cases.get(row.caseId())).row().reference(),
                    row.sequence(),
                    row.at(),
                    row.waits()))
        .toList();
  }

  /** Confirmed minutes settle who was there, so nothing is left to check. */
  private Set<UnconfirmedAttendanceRow> inConfirmedMinutes(List<UnconfirmedAttendanceRow> rows) {
    Map<String, List<JournalEntry>> records =
        request
            .excerpts()
            .withoutPersonalValues(
                rows.stream()
                    .collect(
                        Collectors.groupingBy(
                            UnconfirmedAttendanceRow::caseId,
                            Collectors.mapping(
                                UnconfirmedAttendanceRow::sequence, Collectors.toSet()))));
    Map<String, List<JournalEntry>> bodies = new HashMap<>();
    return rows.stream()
        .filter(
            row ->
                records.getOrDefault(row.caseId(), List.of()).stream()
                    .filter(entry -> entry.sequence() == row.sequence())
                    .flatMap(entry -> entry.event().basedOnSitting().stream())
                    .map(
                        sitting ->
                            MinutesStatus.in(
                                sitting.meeting(),
                                bodies.computeIfAbsent(sitting.body(), this::journalOf)))
                    .anyMatch(minutes -> !minutes.confirmed().isEmpty()))
        .collect(Collectors.toSet());
  }

  private List<JournalEntry> journalOf(String body) {
    return request.data().withoutPersonalValues(JournalSubject.ofBody(body), Ids.ofBody(body));
  }
}
