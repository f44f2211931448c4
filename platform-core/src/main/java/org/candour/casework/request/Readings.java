package org.candour.casework.request;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.command.Who;
import org.candour.casework.store.Ids;
import org.candour.casework.store.PageOfCases;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.ReadRow;
import org.candour.casework.store.Store;
import org.candour.tenancy.PartnershipId;

/**
 * The one place where it is recorded who opened a case, or what is of the partnership and of no one
 * case, and where that is read. It is written in the transaction of the reading itself: what cannot
 * be recorded is not shown.
 *
 * <p>Opening the same again within a minute, by the clock, is one row.
 */
public record Readings(PartnershipId p, Store.Tx tx, Instant now) {
  private static final int LONGEST_CAPACITY = 400;
  private static final int LONGEST_PART = 200;
  private static final String NOBODY_KNOWN = "Somebody who holds nothing here";

  /** Somebody opened this of a case. */
  public void opened(Caller caller, ReadKind what, String caseId) {
    write(
        caller.who(), what, Optional.of(caseId), "", String.join(", ", caller.capacities()), false);
  }

  /**
   * Somebody opened a paper of a case, or asked for one that is not for them.
   *
   * @param paper what the framework calls it
   */
  public void paper(Caller caller, String paper, boolean refused, String caseId) {
    String capacity = String.join(", ", caller.capacities());
    write(caller.who(), ReadKind.PAPER, Optional.of(caseId), paper, capacity, refused);
  }

  /**
   * Logs one stage of a subject access request.
   *
   * @param stage a fixed phrase, never the names that were searched for
   * @param subject the id of a case, or of the partnership's own journal
   */
  public void subjectAccess(Caller caller, String stage, String subject) {
    String capacity = String.join(", ", caller.capacities());
    write(caller.who(), ReadKind.SUBJECT_ACCESS, Optional.of(subject), stage, capacity, false);
  }

  /** Somebody opened a file that the entry at this place of a case attached. */
  public void file(Caller caller, long place, String caseId) {
    String capacity = String.join(", ", caller.capacities());
    String part = "in entry " + place;
    write(caller.who(), ReadKind.FILE, Optional.of(caseId), part, capacity, false);
  }

  /**
   * Somebody compared partnerships, of which this is one: every case of a period went into that.
   */
  public void compared(Caller caller) {
    opened(caller, ReadKind.COMPARISON, Ids.ofPartnership(p));
  }

  /** Somebody read what was refused in the partnership. */
  public void refusals(Caller caller) {
    write(
        caller.who(),
        ReadKind.READINGS,
        Optional.of(Ids.ofPartnership(p)),
        "what was refused",
        String.join(", ", caller.capacities()),
        false);
  }

  /** Somebody opened the partnership's journal, which has this id. */
  public void people(Caller caller, String journal) {
    write(
        caller.who(),
        ReadKind.PEOPLE,
        Optional.of(journal),
        "",
        String.join(", ", caller.capacities()),
        false);
  }

  /** Somebody who holds something here asked for this of a case, which does not open for them. */
  public void refused(Caller caller, ReadKind what, String caseId) {
    write(
        caller.who(), what, Optional.of(caseId), "", String.join(", ", caller.capacities()), true);
  }

  /** Somebody who holds nothing here asked for this: of a case, if it was one that there is. */
  void refused(Who who, ReadKind what, Optional<String> caseId) {
    write(who, what, caseId.or(() -> Optional.of(Ids.ofPartnership(p))), "", "", true);
  }

  private void write(
      Who who,
      ReadKind what,
      Optional<String> caseId,
      String part,
      String capacity,
      boolean refused) {
    String id =
        Ids.of(
            now.truncatedTo(ChronoUnit.MINUTES),
            String.join(
                    "|", who.person().value(), what.name(), caseId.orElse(""), "" + refused, part)
                .getBytes(StandardCharsets.UTF_8));
    tx.requests()
        .readBy(
            p,
            new ReadRow(
                id,
                who.person(),
                now,
                what,
                caseId,
                cut(part, LONGEST_PART),
                cut(capacity, LONGEST_CAPACITY),
                refused));
  }

  private static String cut(String text, int longest) {
    return text.codePointCount(0, text.length()) <= longest
        ? text
        : text.substring(0, text.offsetByCodePoints(0, longest));
  }

  /** Page {@code number} (from 1) of who opened a case, the newest first. */
  public Lists.Page<Lists.ReadingRow> of(String caseId, int number, Map<String, String> names) {
    List<Lists.ReadingRow> rows =
        tx.requests().reads(p, caseId, number).stream()
            .map(
                r ->
                    new Lists.ReadingRow(
                        r.at(),
                        names.getOrDefault(r.person().value(), NOBODY_KNOWN),
                        r.capacity(),
                        r.what(),
                        r.part(),
                        r.refused()))
            .toList();
    return new Lists.Page<>(rows, number, PageOfCases.SIZE, tx.requests().countReads(p, caseId));
  }
}
