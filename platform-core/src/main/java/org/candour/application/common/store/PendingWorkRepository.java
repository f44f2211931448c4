package org.candour.application.common.store;

import java.time.Duration;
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
   * @param quiet the latest time at which a notification can have been queued and not be held back
   * @param digest the latest time at which daily digests became due
   */
  List<PartnershipId> withEmailsDue(Instant now, Instant quiet, Instant digest);

  /** Returns the partnerships that may have a webhook message to deliver now. */
  List<PartnershipId> withWebhooksDue(Instant now);

  List<PartnershipId> withExpiredReferralDrafts(Instant now);

  /** Returns those of the given partnerships that have files to scan, index or remove. */
  List<PartnershipId> withFilesToMaintain(List<PartnershipId> among);

  /**
   * Returns the partnerships in which, since a job's last visit, a private task was saved, or an
   * email or private task reached the given age.
   */
  List<PartnershipId> withEmailsOrTasks(String job, Duration age, Instant now);

  /** Returns every partnership's activity, in order, to compare with its last {@link Visit}. */
  List<PartnershipActivity> activity();

  /** Returns a number for each partnership that rises when its calendar or framework changes. */
  Map<PartnershipId, Long> calendarRevisions();
}
