package org.candour.application.common.store;

import java.util.List;
import org.candour.domain.tenancy.PartnershipId;

/** The progress of the jobs that sweep all partnerships, shared by every node. */
public interface VisitRepository {
  /**
   * A stored visit.
   *
   * @param build the release that made it
   */
  record StoredVisit(Visit visit, String build) {}

  /** Returns a job's last visit to each partnership that it has visited. */
  List<StoredVisit> ofJob(String job);

  /** Replaces a job's last visit to a partnership. */
  void put(PartnershipId partnership, String job, StoredVisit visit);
}
