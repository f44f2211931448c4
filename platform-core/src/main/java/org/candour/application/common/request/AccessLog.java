package org.candour.application.common.request;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.AccessLogRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonNames;

/**
 * Writes and reads the access log, for cases and for partnership-wide data.
 *
 * <p>An entry is written in the same transaction as the read, so nothing is shown unless it is
 * logged. Identical accesses within the same clock minute share one row.
 */
public record AccessLog(PartnershipId partnership, Store.Tx tx, Instant now) {
  private static final int MAX_CAPACITY_LENGTH = 400;
  private static final int MAX_PART_LENGTH = 200;
  private static final String UNKNOWN_USER = "A user with no role in this partnership";

  /** Logs an access to a case. */
  public void logAccess(Caller caller, ReadKind kind, String caseId) {
    write(caller, kind, caseId, "", false);
  }

  /** Logs an access to each case in a list. */
  public void logAccesses(Caller caller, ReadKind kind, List<String> caseIds) {
    String capacity = String.join(", ", caller.capacities());
    tx.requests()
        .logReads(
            partnership,
            caseIds.stream().map(id -> row(caller.user(), kind, id, "", capacity, false)).toList());
  }

  /**
   * Logs an access to a case's paper, or its refusal.
   *
   * @param paper the paper's name in the framework
   */
  public void logPaper(Caller caller, String paper, boolean refused, String caseId) {
    write(caller, ReadKind.PAPER, caseId, paper, refused);
  }

  /**
   * Logs one stage of a subject access request.
   *
   * @param stage a fixed phrase, never the names that were searched for
   * @param subject the id of a case, or of the partnership's own journal
   */
  public void subjectAccess(Caller caller, String stage, String subject) {
    write(caller, ReadKind.SUBJECT_ACCESS, subject, stage, false);
  }

  /** Logs an access to the file attached by the entry with the given sequence number. */
  public void logFile(Caller caller, long sequence, String caseId) {
    String part = "in entry " + sequence;
    write(caller, ReadKind.FILE, caseId, part, false);
  }

  /**
   * Logs a comparison of partnerships that included this one, which draws on every case in a
   * period.
   */
  public void logComparison(Caller caller) {
    logAccess(caller, ReadKind.COMPARISON, Ids.ofPartnership(partnership));
  }

  /** Logs an access to the partnership's list of refusals. */
  public void logRefusalList(Caller caller) {
    write(caller, ReadKind.READINGS, Ids.ofPartnership(partnership), "what was refused", false);
  }

  /** Logs an access to the partnership's own journal, which has the given id. */
  public void logPeopleJournal(Caller caller, String journal) {
    write(caller, ReadKind.PEOPLE, journal, "", false);
  }

  /** Logs that a member of the partnership was refused access to a case. */
  public void logRefused(Caller caller, ReadKind kind, String caseId) {
    write(caller, kind, caseId, "", true);
  }

  /**
   * Logs that a user with no role in the partnership was refused, against the case if it exists.
   */
  void logRefused(TenantUser user, ReadKind kind, Optional<String> caseId) {
    String subject = caseId.orElseGet(() -> Ids.ofPartnership(partnership));
    tx.requests().logRead(partnership, row(user, kind, subject, "", "", true));
  }

  private void write(Caller caller, ReadKind kind, String subject, String part, boolean refused) {
    String capacity = String.join(", ", caller.capacities());
    tx.requests().logRead(partnership, row(caller.user(), kind, subject, part, capacity, refused));
  }

  private AccessLogRow row(
      TenantUser user,
      ReadKind kind,
      String subject,
      String part,
      String capacity,
      boolean refused) {
    String id =
        Ids.of(
            now.truncatedTo(ChronoUnit.MINUTES),
            String.join("|", user.person().value(), kind.name(), subject, "" + refused, part)
                .getBytes(StandardCharsets.UTF_8));
    return new AccessLogRow(
        id,
        user.person(),
        now,
        kind,
        Optional.of(subject),
        truncate(part, MAX_PART_LENGTH),
        truncate(capacity, MAX_CAPACITY_LENGTH),
        refused);
  }

  private static String truncate(String text, int longest) {
    return text.codePointCount(0, text.length()) <= longest
        ? text
        : text.substring(0, text.offsetByCodePoints(0, longest));
  }

  /** Returns page {@code number} (from 1) of a case's access log, newest first. */
  public ListRows.Page<ListRows.AccessLogRow> of(
      String caseId, int number, Map<String, String> names) {
    List<ListRows.AccessLogRow> rows =
        tx.requests().reads(partnership, caseId, number).stream()
            .map(
                r ->
                    new ListRows.AccessLogRow(
                        r.at(),
                        PersonNames.nameOf(names, r.person(), UNKNOWN_USER),
                        r.capacity(),
                        r.kind(),
                        r.part(),
                        r.refused()))
            .toList();
    return new ListRows.Page<>(
        rows, number, PageOfCases.SIZE, tx.requests().countReads(partnership, caseId));
  }
}
