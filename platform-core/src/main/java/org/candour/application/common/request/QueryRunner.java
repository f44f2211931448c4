package org.candour.application.common.request;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.PersonAccounts;

/**
 * Executes queries, each in one transaction, for a user with a role in the partnership.
 *
 * <p>Access logging is idempotent, so a query is safely retried even if the result of its commit is
 * unknown.
 */
public record QueryRunner(Store store, ReferenceDataCache cache, InstantSource clock) {

  /** Returns the current time on the application clock. */
  public Instant now() {
    return Clocks.now(clock);
  }

  /**
   * Resolves a signed-in account to its user in a partnership. A known account costs no query: if
   * it has been replaced since, {@link Caller} refuses it in the transaction that does the work.
   */
  public TenantUser signedIn(PartnershipId partnership, PersonId account) {
    return signedIn(
        partnership,
        account,
        () -> store.inIdempotentTransaction(tx -> tx.appointments().accounts(partnership)));
  }

  private TenantUser signedIn(
      PartnershipId partnership, PersonId account, Supplier<Map<PersonId, PersonId>> accounts) {
    PersonId person =
        cache
            .lastKnownPerson(partnership, account)
            .orElseGet(() -> new PersonAccounts(accounts.get()).personOf(account));
    return new TenantUser(partnership, person, Optional.of(account));
  }

  /** Returns an account's user in each partnership where it may have a role. */
  public List<TenantUser> signedIn(PersonId account) {
    return store.inTransactionWithRetry(tx -> tx.appointments().partnershipsOf(account)).stream()
        .map(partnership -> signedIn(partnership, account))
        .toList();
  }

  /**
   * Resolves a user's roles without writing to the access log, for use when they made no request.
   */
  public Optional<Caller> resolveCaller(TenantUser user) {
    return store.inIdempotentTransaction(tx -> resolveCaller(user, tx));
  }

  /** Resolves an account's roles in each partnership where it has any, without logging. */
  public List<Caller> resolveCallers(PersonId account) {
    return store.inIdempotentTransaction(
        tx ->
            tx.appointments().partnershipsOf(account).stream()
                .map(id -> signedIn(id, account, () -> tx.appointments().accounts(id)))
                .flatMap(user -> resolveCaller(user, tx).stream())
                .toList());
  }

  private Optional<Caller> resolveCaller(TenantUser user, Store.Tx tx) {
    Instant now = Clocks.now(clock, user.partnership(), tx);
    return Caller.of(user, new PartnershipData(user.partnership(), tx, cache, now), now);
  }

  /** Runs a query. Empty if the partnership does not exist or the user has no role in it. */
  public <T> Optional<T> read(TenantUser user, Function<RequestContext, T> query) {
    return find(user, ReadKind.CASE, query.andThen(Optional::of));
  }

  /** Like {@link #read}, for a query that may find nothing. */
  public <T> Optional<T> find(TenantUser user, Function<RequestContext, Optional<T>> query) {
    return find(user, ReadKind.CASE, query);
  }

  /**
   * Runs a query whose result is optional. A user with no role in the partnership is logged as
   * refused.
   */
  public <T> Optional<T> find(
      TenantUser user, ReadKind kind, Function<RequestContext, Optional<T>> query) {
    return find(user, kind, Optional.empty(), query);
  }

  private <T> Optional<T> find(
      TenantUser user,
      ReadKind kind,
      Optional<String> reference,
      Function<RequestContext, Optional<T>> query) {
    PartnershipId partnership = user.partnership();
    return store.inIdempotentTransaction(
        tx -> {
          Instant now = Clocks.now(clock, partnership, tx);
          Optional<ReferenceData> known = cache.referenceData(partnership, tx, now);
          if (known.isEmpty()) {
            return Optional.<T>empty();
          }
          PartnershipData data = new PartnershipData(partnership, tx, cache, known.get());
          Optional<Caller> caller = Caller.of(user, data, now);
          if (caller.isEmpty()) {
            Optional<String> id = reference.flatMap(r -> data.caseOf(r).map(CaseRow::id));
            new AccessLog(partnership, tx, now).logRefused(user, kind, id);
          }
          return caller.flatMap(
              resolvedCaller -> query.apply(new RequestContext(resolvedCaller, data, tx, now)));
        });
  }

  /** A query on a case that the caller can access. */
  @FunctionalInterface
  public interface CaseQuery<T> {
    Optional<T> in(RequestContext request, RequestContext.OpenedCase opened);
  }

  /** Writes the access log entry for a result that was shown. */
  @FunctionalInterface
  public interface AccessLogger<T> {
    void of(RequestContext request, CaseRow row, T shown);
  }

  public <T> Optional<T> ofCase(TenantUser user, String reference, CaseQuery<T> wanted) {
    return ofCase(user, ReadKind.CASE, reference, wanted);
  }

  /**
   * Runs a query on a case if the user has access. Both access and refusal are logged. An empty
   * result shows nothing, so it is not logged.
   */
  public <T> Optional<T> ofCase(
      TenantUser user, ReadKind kind, String reference, CaseQuery<T> wanted) {
    return ofCase(
        user,
        kind,
        reference,
        wanted,
        (request, row, shown) -> request.accessLog().logAccess(request.caller(), kind, row.id()));
  }

  /** Like {@link #ofCase}, for a query that needs the user's own tasks in the case. */
  public <T> Optional<T> ofCaseWithOwnTasks(
      TenantUser user, String reference, Function<List<OwnTaskItem>, CaseQuery<T>> wanted) {
    AccessLogger<T> recording =
        (request, row, shown) ->
            request.accessLog().logAccess(request.caller(), ReadKind.CASE, row.id());
    return find(
        user,
        ReadKind.CASE,
        Optional.of(reference),
        request ->
            request
                .data()
                .caseWithOwnTasks(reference, request.person())
                .flatMap(
                    found ->
                        queryAndLog(
                            request,
                            found.row(),
                            ReadKind.CASE,
                            wanted.apply(found.ownTasks()),
                            recording)));
  }

  /** Runs a query on a case with custom access logging. */
  public <T> Optional<T> ofCase(
      TenantUser user,
      ReadKind kind,
      String reference,
      CaseQuery<T> wanted,
      AccessLogger<T> recording) {
    return find(
        user,
        kind,
        Optional.of(reference),
        request ->
            request
                .data()
                .caseOf(reference)
                .flatMap(row -> queryAndLog(request, row, kind, wanted, recording)));
  }

  private static <T> Optional<T> queryAndLog(
      RequestContext request,
      CaseRow row,
      ReadKind kind,
      CaseQuery<T> wanted,
      AccessLogger<T> recording) {
    Optional<RequestContext.OpenedCase> opened = request.open(row);
    if (opened.isEmpty()) {
      request.accessLog().logRefused(request.caller(), kind, row.id());
      return Optional.empty();
    }
    Optional<T> shown = opened.flatMap(openedCase -> wanted.in(request, openedCase));
    shown.ifPresent(result -> recording.of(request, row, result));
    return shown;
  }

  /** Runs work that has no caller. */
  public <T> T inTransactionWithRetry(Store.Work<T> work) {
    return store.inTransactionWithRetry(work);
  }
}
