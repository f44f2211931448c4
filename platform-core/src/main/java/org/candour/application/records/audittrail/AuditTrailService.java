package org.candour.application.records.audittrail;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.AuditSampler;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.people.PeopleView;
import org.candour.application.people.PeopleViewBuilder;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/** Queries on the audit trail: stored entries, the access log and refusals. */
public record AuditTrailService(QueryRunner queries) {

  /**
   * Returns a case's stored entries, with their bytes and hashes. Empty if the case does not exist
   * for this user.
   */
  public List<StoredEntry> entries(TenantUser user, String reference) {
    return queries
        .find(
            user, request -> request.open(reference).map(openedCase -> stored(request, openedCase)))
        .orElse(List.of());
  }

  private static List<StoredEntry> stored(
      RequestContext request, RequestContext.OpenedCase opened) {
    return request.tx().journals().of(request.partnership(), opened.row().id());
  }

  /**
   * Returns the partnership's own journal and logs the access. Empty if the user may not read it.
   */
  public Optional<PeopleHistory> ofPartnership(TenantUser user) {
    return queries.find(user, AuditTrailService::ofPartnership);
  }

  private static Optional<PeopleHistory> ofPartnership(RequestContext request) {
    PeopleView view = new PeopleViewBuilder(request).on(Optional.empty());
    if (!view.audits()) {
      return Optional.empty();
    }
    PartnershipId partnership = request.partnership();
    String subject = Ids.ofPartnership(partnership);
    List<StoredEntry> stored = request.tx().journals().of(partnership, subject);
    request.accessLog().logPeopleJournal(request.caller(), subject);
    List<JournalEntry> entries =
        JournalReader.read(
            JournalSubject.ofPartnership(partnership.value()),
            stored,
            request.tx().journals().values(partnership, subject));
    return Optional.of(
        new PeopleHistory(
            view,
            new PrivateReasons(request).redact(new AuditSampler(request).redact(entries)),
            stored,
            JournalReader.isIntact(partnership, stored)));
  }

  /**
   * Returns a case's access log, including refused attempts, newest first. Available only to the
   * business unit and the scrutineer.
   */
  public Optional<ListRows.Page<ListRows.AccessLogRow>> accessLog(
      TenantUser user, String reference, int page) {
    return queries.ofCase(
        user,
        ReadKind.READINGS,
        reference,
        (request, opened) -> accessLog(request, opened.row().id(), page));
  }

  /**
   * Returns the access log for partnership-wide data such as figures, samples and the people
   * journal, including refused attempts, newest first. Available only to the business unit and the
   * scrutineer.
   */
  public Optional<ListRows.Page<ListRows.AccessLogRow>> accessLog(TenantUser user, int page) {
    return queries.find(
        user, request -> accessLog(request, Ids.ofPartnership(user.partnership()), page));
  }

  /**
   * Returns the partnership's refused commands, newest first, and logs the access. Available only
   * to the business unit and the scrutineer.
   */
  public Optional<ListRows.Page<RefusedCommandView>> refusals(TenantUser user, int page) {
    return queries.find(user, ReadKind.READINGS, request -> refusals(request, page));
  }

  private static Optional<ListRows.Page<RefusedCommandView>> refusals(
      RequestContext request, int page) {
    if (!request.caller().canSeeAccessLog()) {
      return Optional.empty();
    }
    request.accessLog().logRefusalList(request.caller());
    return Optional.of(new RefusalLogQuery(request).page(page));
  }

  /** Logs this access first, so that it appears in the result. */
  private static Optional<ListRows.Page<ListRows.AccessLogRow>> accessLog(
      RequestContext request, String subject, int page) {
    if (!request.caller().canSeeAccessLog()) {
      return Optional.empty();
    }
    request.logAccess(ReadKind.READINGS, subject);
    return Optional.of(request.accessLog().of(subject, page, request.data().names()));
  }
}
