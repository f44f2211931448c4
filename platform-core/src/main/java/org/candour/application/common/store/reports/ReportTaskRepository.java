package org.candour.application.common.store.reports;

import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The projection of who has to act next on each review's report. */
public interface ReportTaskRepository {

  /** Follows the review's id in the key of a request for a section. */
  String SECTION = "/s";

  /** Identifies a report. */
  record ReportKey(String caseId, String review) {}

  /** Assigns a report to a person, or to no one. */
  void assign(PartnershipId partnership, String caseId, String review, Optional<PersonId> person);

  /** Returns the reports that are assigned to a person, oldest case first. */
  List<ReportKey> assignedTo(PartnershipId partnership, PersonId person);
}
