package org.candour.application.common.store.learning;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;

/** The projections of findings, and of what agencies are asked to share. */
public interface LearningRepository {
  /**
   * One agency that a bulletin or learning event went to.
   *
   * @param awaited whether the agency still owes an answer
   */
  record Request(String item, String agency, boolean awaited) {}

  void replaceFindings(PartnershipId partnership, String caseId, List<FindingRow> rows);

  /** Returns every finding and recommendation, newest first, whoever may read it. */
  List<FindingRow> findings(PartnershipId partnership);

  /**
   * Returns the cases with findings, recommendations or actions that are in scope or share a
   * finding.
   */
  List<CaseRow> casesWithFindings(PartnershipId partnership, AccessScope scope);

  void replaceRequests(PartnershipId partnership, String caseId, List<Request> requests);

  /** Returns the cases that have sent a bulletin or arranged a learning event. */
  List<CaseRow> casesWithRequests(PartnershipId partnership);

  /** Whether there is any bulletin, learning event or shared finding. */
  boolean hasShared(PartnershipId partnership);

  /** Returns the cases that await an answer from one of these agencies. */
  List<CaseRow> casesAwaiting(PartnershipId partnership, Set<String> agencies);

  /** Finds the case of a bulletin or learning event. */
  Optional<CaseRow> caseOf(PartnershipId partnership, String item);
}
