package org.candour.application.common.store;

import java.time.Instant;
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
    PACKS,
    /** Dry runs and case migrations. */
    POLICY_CHANGES,
    /** Notices whose emails have gone but that are not yet recorded as given. */
    NOTICES
  }

  /** Returns the partnerships that may have work of a kind, in order. */
  List<PartnershipId> partnershipsWith(Work work);

  /**
   * Returns the open partnerships that may have an email to send now.
   *
   * @param digest the latest time at which daily digests became due
   */
  List<PartnershipId> withEmailsDue(Instant now, Instant digest);

  /** Returns the partnerships that may have a webhook message to deliver now. */
  List<PartnershipId> withWebhooksDue(Instant now);

  /** Returns those of the given partnerships that have files to scan, index or remove. */
  List<PartnershipId> withFilesToMaintain(List<PartnershipId> among);

  /**
   * Returns the partnerships that queued an email or saved a private task in a period, or saved a
   * private task after {@code tasksSince}.
   */
  List<PartnershipId> withEmailsOrTasks(Instant from, Instant to, Instant tasksSince);

  /** Returns every partnership's activity, in order, for a {@link VisitSchedule}. */
  List<PartnershipActivity> activity();

  /** Returns a number for each partnership that rises when its calendar or framework changes. */
  Map<PartnershipId, Long> calendarRevisions();
}
