package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The meetings projection, built from the journals of bodies. */
public interface MeetingRepository {
  void upsert(PartnershipId partnership, MeetingRow meeting);

  Optional<MeetingRow> find(PartnershipId partnership, String body, String meeting);

  /**
   * Returns the meetings that start at or after {@code from} and before {@code until}, earliest
   * first. The item count covers only what the caller can see: items for cases they have access to,
   * and open items they are invited to, until the end of the meeting's day.
   */
  List<MeetingRow> between(
      PartnershipId partnership, AccessScope scope, Instant from, Instant until);

  /** Returns the meetings that start at or after an instant and are not cancelled. */
  List<MeetingRow> upcoming(PartnershipId partnership, Instant from);

  /** Records an invitation to an agenda item. Idempotent. */
  void invite(PartnershipId partnership, String body, String meeting, String item, PersonId person);

  /** Removes an invitation. Returns false if there was none. */
  boolean uninvite(
      PartnershipId partnership, String body, String meeting, String item, PersonId person);

  void upsertItem(PartnershipId partnership, MeetingItemRow item);

  List<MeetingItemRow> items(PartnershipId partnership, String body, String meeting);

  /** Returns the agenda items about a case, each with its meeting. */
  List<CaseMeetingRow> ofCase(PartnershipId partnership, String caseId);

  /** Returns the agenda items about any of the cases, earliest meeting first. */
  List<CaseMeetingRow> ofCases(PartnershipId partnership, List<String> caseIds);
}
