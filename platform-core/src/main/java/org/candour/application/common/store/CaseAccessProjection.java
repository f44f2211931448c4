package org.candour.application.common.store;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.Parties;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;

/**
 * The access data of a case that list queries need.
 *
 * @param parties the parties to the case, each code once
 * @param excluded the people with a conflict of interest in it
 * @param waiting the people with a pending access request, and when each asked
 */
public record CaseAccessProjection(
    List<PartyRow> parties, Set<PersonId> excluded, Map<PersonId, Instant> waiting) {
  /**
   * The code of a row that every case has. It also prefixes the rows of full readers, as {@code
   * reads:review-1:post:chair}. A case without it is projected again at the next start.
   */
  public static final String READS = "reads:";

  /** The code of a row that marks a case in which someone has had a warning. It admits no one. */
  public static final String WARNED = "warned:";

  /** The same for a case in which an agency has restricted an answer. */
  public static final String RESTRICTED = "restricted:";

  /** Returns the code of the row that marks a case into which another's protection was copied. */
  public static String copiedFrom(String caseId) {
    return "copied-from:" + caseId;
  }

  public CaseAccessProjection {
    parties = List.copyOf(parties);
    excluded = Set.copyOf(excluded);
    waiting = Map.copyOf(waiting);
  }

  /** Returns whether a list with this scope includes the case, as its SQL condition would. */
  public boolean admits(AccessScope scope) {
    return !excluded.contains(scope.person())
        && (scope.everyCase()
            || parties.stream()
                .filter(row -> scope.parties().contains(row.party()))
                .anyMatch(row -> row.until().filter(scope.day()::isAfter).isEmpty()));
  }

  /** Returns the code of the row that makes a party a full reader of a review. */
  public static String reader(String review, String party) {
    return READS + review + ":" + party;
  }

  public static CaseAccessProjection of(Parties parties, AccessRecord record, Journal journal) {
    Map<PersonId, Instant> waiting = new java.util.HashMap<>();
    record.waiting().forEach((person, request) -> waiting.put(person, request.asked().start()));
    Set<PartyRow> rows = new LinkedHashSet<>();
    parties.all().forEach(party -> rows.add(new PartyRow(party.code(), party.until())));
    rows.add(new PartyRow(READS, Optional.empty()));
    if (WarnedAddresses.everWarned(journal)) {
      rows.add(new PartyRow(WARNED, Optional.empty()));
    }
    if (journal.stream().anyMatch(entry -> entry.event() instanceof ReturnEvent.ReturnRestricted)) {
      rows.add(new PartyRow(RESTRICTED, Optional.empty()));
    }
    ProtectionHistory.of(journal)
        .copies()
        .forEach(copy -> rows.add(new PartyRow(copiedFrom(copy.source().id()), Optional.empty())));
    parties
        .readers()
        .forEach(
            (review, readers) ->
                readers.forEach(
                    party -> rows.add(new PartyRow(reader(review, party.code()), party.until()))));
    return new CaseAccessProjection(List.copyOf(rows), parties.excluded(), waiting);
  }
}
