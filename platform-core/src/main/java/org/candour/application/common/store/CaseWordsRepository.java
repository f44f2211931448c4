package org.candour.application.common.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores a filter of each case's words. Any erasure in a case deletes its filter. */
public interface CaseWordsRepository {
  /**
   * One case's filter.
   *
   * @param tag the case's version tag when the filter was built
   * @param sequence the filter covers the personal values up to this entry
   */
  record WordsRow(String caseId, ByteString tag, long sequence, ByteString bits) {}

  /** Returns the filters of those of these cases that have one. */
  List<WordsRow> of(PartnershipId partnership, Collection<String> caseIds);

  /** Returns the personal values that come after a sequence number, which is given by case id. */
  List<StoredValue> valuesAfter(PartnershipId partnership, Map<String, Long> sequences);

  /** Returns the cases and matters that have no filter, or have changed since it was built. */
  List<CaseRow> outdated(PartnershipId partnership);

  void put(PartnershipId partnership, WordsRow row);
}
