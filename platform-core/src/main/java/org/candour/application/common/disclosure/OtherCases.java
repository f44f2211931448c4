package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.DistinctiveIndex;
import org.candour.application.common.identifiers.DistinctiveSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.store.CaseRow;

/** The details of a partnership's cases, indexed once for all the texts that a request checks. */
final class OtherCases {
  /** One case, with the details that are sought. */
  record Case(CaseRow row, CaseIdentifiers details, DistinctiveSearch search) {}

  private final List<Case> cases = new ArrayList<>();
  private final DistinctiveIndex index;

  /** The cases with restricted words, which the index does not cover. */
  private final BitSet restricting = new BitSet();

  OtherCases(Map<CaseRow, CaseIdentifiers> every, SearchScope scope) {
    every.forEach(
        (row, all) -> {
          CaseIdentifiers details = scope.soughtIn(row.reference(), all);
          restricting.set(cases.size(), !details.restricted().isEmpty());
          cases.add(new Case(row, details, new DistinctiveSearch(details)));
        });
    index = new DistinctiveIndex(cases.stream().map(Case::search).toList());
  }

  /** Returns, in order, the cases of which a text may have a detail. */
  List<Case> candidates(IndexedText text) {
    BitSet positions = index.candidates(text);
    positions.or(restricting);
    return positions.stream().mapToObj(cases::get).toList();
  }
}
