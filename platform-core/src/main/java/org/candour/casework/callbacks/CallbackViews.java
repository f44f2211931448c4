package org.candour.casework.callbacks;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.callbacks.CallbacksView.NotTold;
import org.candour.casework.callbacks.CallbacksView.Program;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.journal.ChangeKind;
import org.candour.time.Civil;

/** Builds the business unit's view of the webhooks. */
record CallbackViews(Request request) {
  private static final int MOST = 200;

  CallbacksView view() {
    List<CallbackRow> all = request.tx().callbacks().all(request.partnership());
    Map<String, String> servers =
        all.stream().collect(Collectors.toMap(CallbackRow::id, CallbackRow::server));
    return new CallbacksView(
        all.stream().map(this::program).toList(),
        notTold().stream()
            .filter(row -> servers.containsKey(row.callback()))
            .map(row -> notTold(row, servers.getOrDefault(row.callback(), "")))
            .toList(),
        Optional.empty());
  }

  private List<OutboxRow> notTold() {
    return request.tx().outbox().notToldPrograms(request.partnership(), MOST);
  }

  /** Returns the number of failed deliveries that need manual action. */
  int failed() {
    Set<String> told =
        request.data().callbacks().stream().map(CallbackRow::id).collect(Collectors.toSet());
    return told.isEmpty()
        ? 0
        : (int)
            notTold().stream()
                .filter(row -> row.state() == OutboxRow.State.FAILED)
                .filter(row -> told.contains(row.callback()))
                .count();
  }

  private Program program(CallbackRow row) {
    return new Program(
        row.id(),
        row.server(),
        Arrays.stream(ChangeKind.values())
            .filter(kind -> row.kinds().contains(kind.code()))
            .toList(),
        request.data().names().getOrDefault(row.person().value(), row.person().value()),
        row.setAt(),
        request
            .data()
            .appointments()
            .at(request.now())
            .heldBy(row.person(), Civil.dayOf(request.now()))
            .isEmpty());
  }

  private NotTold notTold(OutboxRow row, String server) {
    return new NotTold(
        row.mail(),
        server,
        says(row.kind()),
        request
            .tx()
            .cases()
            .byId(request.partnership(), row.subject())
            .filter(its -> request.opens(its.id()))
            .map(CaseRow::reference),
        WhyNotTold.says(row.why()),
        row.putAt(),
        Optional.of(row.nextAt()).filter(next -> row.state() == OutboxRow.State.WAITING));
  }

  private static String says(String kind) {
    return Arrays.stream(ChangeKind.values())
        .filter(one -> one.code().equals(kind))
        .map(ChangeKind::says)
        .findFirst()
        .orElse("The first message, which says that it is told from now on");
  }
}
