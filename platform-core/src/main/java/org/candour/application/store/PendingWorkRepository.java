package org.candour.application.store;

import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Tells background jobs which partnerships have work, in one statement, so that an idle service
 * costs the same however many it has. It covers all partnerships, so there is no tenant argument.
 */
public interface PendingWorkRepository {
  /** A kind of background work. */
  enum Work {
    EMAILS,
    WEBHOOKS,
    PACKS,
    /** Dry runs and case migrations. */
    POLICY_CHANGES,
    /** Files to scan, index or remove. */
    FILES
  }

  /** Returns the partnerships that may have work of a kind, in order. */
  List<PartnershipId> partnershipsWith(Work work);

  /** Returns a number for each partnership that rises when its calendar or framework changes. */
  Map<PartnershipId, Long> calendarRevisions();
}
