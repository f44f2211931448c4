package org.candour.casework.opening;

import java.util.Optional;
import org.candour.casework.command.Who;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.opening.Openings;
import org.candour.proof.Octets;

/** Tracks the choices that a policy leaves to its partnership, for the business unit. */
public record LeftService(QueryRunner queries) {

  /** Returns empty unless the caller is in the business unit. */
  public Optional<LeftToThem> of(Who who) {
    return queries.read(who, LeftService::left).flatMap(left -> left);
  }

  private static Optional<LeftToThem> left(Request request) {
    Openings openings = request.tx().openings();
    return request.caller().runs()
        ? Optional.of(
            new LeftToThem(
                openings.template(request.partnership()).isPresent(),
                openings.left(request.partnership())))
        : Optional.empty();
  }

  /**
   * Dismisses a setup task, leaving the policy as it is. Returns false if the caller lacks
   * permission or the partnership is closed.
   */
  public boolean leave(Who who, Octets sentence) {
    return queries
        .read(
            who,
            request -> {
              boolean may = request.caller().runs() && !request.caller().closed();
              if (may) {
                request
                    .tx()
                    .openings()
                    .leave(request.partnership(), sentence, request.person(), request.now());
              }
              return may;
            })
        .orElse(false);
  }
}
