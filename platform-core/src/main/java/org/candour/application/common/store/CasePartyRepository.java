package org.candour.application.common.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The projection of who has access to each case and who is excluded from it. */
public interface CasePartyRepository {
  /** Replaces a case's access data, writing only the differences. */
  void replace(PartnershipId partnership, String caseId, CaseAccessProjection projection);

  /**
   * Returns a case's access data. Notifications about the case must not go to the people it
   * excludes.
   */
  CaseAccessProjection of(PartnershipId partnership, String caseId);

  /** Returns the parties and exclusions of these cases, by case id, without pending requests. */
  Map<String, CaseAccessProjection> ofCases(PartnershipId partnership, Collection<String> caseIds);

  /**
   * Returns the ids of all cases, including ended ones, in which the person has a conflict of
   * interest.
   */
  List<String> casesExcluding(PartnershipId partnership, PersonId person);

  /** Returns the pending access requests in cases that the caller has access to, oldest first. */
  List<AccessRequestRow> pendingAccessRequests(
      PartnershipId partnership, AccessScope scope, int maximum);

  /**
   * Returns up to {@code maximum} cases whose parties have not been projected yet, oldest first.
   */
  List<String> casesWithoutParties(PartnershipId partnership, int maximum);
}
