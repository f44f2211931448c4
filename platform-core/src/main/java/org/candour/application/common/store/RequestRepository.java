package org.candour.application.common.store;

import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores data about requests: responses by idempotency key, refusals and the access log. */
public interface RequestRepository {
  Optional<StoredReply> reply(
      PartnershipId partnership, PersonId person, String operation, String key);

  /**
   * Stores the response for an idempotency key.
   *
   * @throws WriteConflictException if a concurrent request with the same key finished first; its
   *     response can then be read
   */
  void saveReply(
      PartnershipId partnership, PersonId person, String operation, String key, StoredReply reply);

  /**
   * Returns up to {@code maximum} refusals that predate the refusal hash chain, newest first,
   * skipping the {@code offset} most recent.
   */
  List<RefusalRow> unchainedRefusals(PartnershipId partnership, int maximum, long offset);

  /** Counts the refusals that predate the refusal hash chain. */
  long countUnchained(PartnershipId partnership);

  /** Adds an access log entry, unless one with the same id exists. */
  default void logRead(PartnershipId partnership, AccessLogRow read) {
    logReads(partnership, List.of(read));
  }

  /** Adds those of the access log entries whose ids are new. */
  void logReads(PartnershipId partnership, List<AccessLogRow> reads);

  /**
   * Returns page {@code number} (from 1) of a subject's access log, 25 entries to a page, newest
   * first.
   */
  List<AccessLogRow> reads(PartnershipId partnership, String subject, int number);

  /** Counts a subject's access log entries. */
  long countReads(PartnershipId partnership, String subject);
}
