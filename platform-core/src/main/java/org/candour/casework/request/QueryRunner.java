package org.candour.casework.request;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.command.Who;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.Store;
import org.candour.tenancy.PartnershipId;

/**
 * Executes queries, each in one transaction, for a user with a role in the partnership.
 *
 * <p>Access logging is idempotent, so a query is safely retried even if the result of its commit is
 * unknown.
 */
public record QueryRunner(Store store, Policies policies, InstantSource clock) {

  /** Returns the current time on the application clock. */
  public Instant now() {
    return Clocks.now(clock);
  }

  /**
   * Resolves a user's roles without writing to the access log, for use when they made no request.
   */
  public Optional<Caller> standing(Who who) {
    return store.untilSure(
        tx -> {
          Instant now = Clocks.now(clock, who.partnership(), tx);
          return Caller.of(who, new PartnershipData(who.partnership(), tx, policies, now), now);
        });
  }

  /** Runs a query. Empty if the partnership does not exist or the user has no role in it. */
  public <T> Optional<T> read(Who who, Function<Request, T> query) {
    return find(who, ReadKind.CASE, query.andThen(Optional::of));
  }

  /**
   * Runs a query whose result is optional. A user with no role in the partnership is logged as
   * refused.
   */
  public <T> Optional<T> find(Who who, ReadKind what, Function<Request, Optional<T>> query) {
    return find(who, what, Optional.empty(), query);
  }

  private <T> Optional<T> find(
      Who who, ReadKind what, Optional<String> reference, Function<Request, Optional<T>> query) {
    PartnershipId p = who.partnership();
    return store.untilSure(
        tx -> {
          Instant now = Clocks.now(clock, p, tx);
          Optional<ReferenceData> known = policies.referenceData(p, tx, now);
          if (known.isEmpty()) {
            return Optional.<T>empty();
          }
          PartnershipData data = new PartnershipData(p, tx, policies, known.get());
          Optional<Caller> caller = Caller.of(who, data, now);
          if (caller.isEmpty()) {
            Optional<String> id = reference.flatMap(r -> data.caseOf(r).map(CaseRow::id));
            new Readings(p, tx, now).refused(who, what, id);
          }
          return caller.flatMap(its -> query.apply(new Request(its, data, tx, now)));
        });
  }

  /** A query on a case that the caller can access. */
  @FunctionalInterface
  public interface OfCase<T> {
    Optional<T> in(Request request, Request.Opened opened);
  }

  /** Writes the access log entry for a result that was shown. */
  @FunctionalInterface
  public interface Recording<T> {
    void of(Request request, CaseRow row, T shown);
  }

  /**
   * Runs a query on a case if the user has access. Both access and refusal are logged. An empty
   * result shows nothing, so it is not logged.
   */
  public <T> Optional<T> ofCase(Who who, ReadKind what, String reference, OfCase<T> wanted) {
    return ofCase(
        who,
        what,
        reference,
        wanted,
        (request, row, shown) -> request.readings().opened(request.caller(), what, row.id()));
  }

  /** Runs a query on a case with custom access logging. */
  public <T> Optional<T> ofCase(
      Who who, ReadKind what, String reference, OfCase<T> wanted, Recording<T> recording) {
    return find(
        who,
        what,
        Optional.of(reference),
        request ->
            request
                .data()
                .caseOf(reference)
                .flatMap(row -> shown(request, row, what, wanted, recording)));
  }

  private static <T> Optional<T> shown(
      Request request, CaseRow row, ReadKind what, OfCase<T> wanted, Recording<T> recording) {
    Optional<Request.Opened> opened = request.open(row);
    if (opened.isEmpty()) {
      request.readings().refused(request.caller(), what, row.id());
      return Optional.empty();
    }
    Optional<T> shown = opened.flatMap(its -> wanted.in(request, its));
    shown.ifPresent(its -> recording.of(request, row, its));
    return shown;
  }
}
