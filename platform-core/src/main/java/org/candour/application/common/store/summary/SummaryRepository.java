package org.candour.application.common.store.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.summary.CaseSummary;

/** The summary of each case and matter. A summary is valid until its case or calendar changes. */
public interface SummaryRepository {
  /** A review within a case. */
  record ReviewKey(String caseId, String review) {}

  /** A case, with its summary if that is valid. */
  record CaseAndSummary(CaseRow inCase, Optional<CaseSummary> summary) {}

  void put(PartnershipId partnership, CaseRow inCase, CaseSummary summary);

  /** Returns the valid summaries by case id, without checking access. */
  Map<String, CaseSummary> current(PartnershipId partnership);

  /** Returns the cases with an open action that was due before a day, without checking access. */
  List<CaseAndSummary> withActionsDueBefore(PartnershipId partnership, LocalDate day);

  /** Returns up to {@code maximum} cases after this id that have no valid summary, in id order. */
  List<CaseRow> outdated(PartnershipId partnership, String afterId, int maximum);

  /** Returns the reviews that the scope's parties read in full, ignoring exclusions. */
  Set<ReviewKey> readBy(PartnershipId partnership, AccessScope scope);
}
