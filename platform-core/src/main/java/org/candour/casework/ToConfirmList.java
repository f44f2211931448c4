package org.candour.casework;

import java.time.Duration;
import java.util.List;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Request;
import org.candour.casework.store.ToConfirmRow;

/** Lists the meetings whose record the user still has to confirm. */
record ToConfirmList(Request request) {
  /** How long a confirmation request stays on the list. */
  private static final Duration ASKED = Duration.ofDays(28);

  List<Lists.ToConfirm> all() {
    return request
        .tx()
        .confirmations()
        .of(
            request.partnership(),
            request.person(),
            request.caller().runs(),
            request.now().minus(ASKED),
            Integer.MAX_VALUE)
        .stream()
        .filter(row -> request.opens(row.caseId()))
        .flatMap(
            row ->
                request.tx().cases().byId(request.partnership(), row.caseId()).stream()
                    .map(its -> shown(row, its.reference())))
        .toList();
  }

  private static Lists.ToConfirm shown(ToConfirmRow row, String reference) {
    return new Lists.ToConfirm(reference, row.place(), row.at(), row.waits());
  }
}
