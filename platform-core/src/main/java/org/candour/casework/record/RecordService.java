package org.candour.casework.record;

import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Who;
import org.candour.casework.journal.JournalReader;
import org.candour.casework.people.PeopleView;
import org.candour.casework.people.PeopleViews;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.scrutiny.Samples;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.StoredEntry;
import org.candour.journal.Entry;
import org.candour.journal.Subject;
import org.candour.tenancy.PartnershipId;

/** Queries on the audit trail: stored entries, the access log and refusals. */
public record RecordService(QueryRunner queries) {

  /**
   * Returns a case's stored entries, with their bytes and hashes. Empty if the case does not exist
   * for this user.
   */
  public List<StoredEntry> entries(Who who, String reference) {
    return queries
        .find(
            who, ReadKind.CASE, request -> request.open(reference).map(its -> stored(request, its)))
        .orElse(List.of());
  }

  private static List<StoredEntry> stored(Request request, Request.Opened opened) {
    return request.tx().journals().of(request.partnership(), opened.row().id());
  }

  /**
   * Returns the partnership's own journal and logs the access. Empty if the user may not read it.
   */
  public Optional<PeopleHistory> ofPartnership(Who who) {
    return queries.find(who, ReadKind.CASE, RecordService::ofPartnership);
  }

  private static Optional<PeopleHistory> ofPartnership(Request request) {
    PeopleView view = new PeopleViews(request).on(Optional.empty());
    if (!view.audits()) {
      return Optional.empty();
    }
    PartnershipId p = request.partnership();
    String subject = Ids.ofPartnership(p);
    List<StoredEntry> stored = request.tx().journals().of(p, subject);
    request.readings().people(request.caller(), subject);
    List<Entry> entries =
        JournalReader.read(
            Subject.ofPartnership(p.value()), stored, request.tx().journals().values(p, subject));
    return Optional.of(
        new PeopleHistory(
            view, new Samples(request).narrowed(entries), stored, JournalReader.holds(p, stored)));
  }

  /**
   * Returns a case's access log, including refused attempts, newest first. Available only to the
   * business unit and the scrutineer.
   */
  public Optional<Lists.Page<Lists.ReadingRow>> readings(Who who, String reference, int page) {
    return queries.ofCase(
        who,
        ReadKind.READINGS,
        reference,
        (request, opened) -> readings(request, opened.row().id(), page));
  }

  /**
   * Returns the access log for partnership-wide data such as figures, samples and the people
   * journal, including refused attempts, newest first. Available only to the business unit and the
   * scrutineer.
   */
  public Optional<Lists.Page<Lists.ReadingRow>> readings(Who who, int page) {
    return queries.find(
        who,
        ReadKind.CASE,
        request -> readings(request, Ids.ofPartnership(who.partnership()), page));
  }

  /**
   * Returns the partnership's refused commands, newest first, and logs the access. Available only
   * to the business unit and the scrutineer.
   */
  public Optional<Lists.Page<Refused>> refusals(Who who, int page) {
    return queries.find(who, ReadKind.READINGS, request -> refusals(request, page));
  }

  private static Optional<Lists.Page<Refused>> refusals(Request request, int page) {
    if (!request.caller().seesReadings()) {
      return Optional.empty();
    }
    request.readings().refusals(request.caller());
    return Optional.of(new Refusals(request).page(page));
  }

  /** Logs this access first, so that it appears in the result. */
  private static Optional<Lists.Page<Lists.ReadingRow>> readings(
      Request request, String subject, int page) {
    if (!request.caller().seesReadings()) {
      return Optional.empty();
    }
    request.readings().opened(request.caller(), ReadKind.READINGS, subject);
    return Optional.of(request.readings().of(subject, page, request.data().names()));
  }
}
