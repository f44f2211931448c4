package org.candour.application.assurance.scrutiny;

import java.util.List;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Store;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseFile;

/**
 * Decides whether a sample's figures are withheld from a reader.
 *
 * <p>Case references are consecutive, so a reader who knows all but one of the cases could test the
 * last against the population hash, and a count reveals as much. The figures are therefore withheld
 * from a reader with a conflict of interest in any case that might be in the population, whatever
 * its date or type. If withholding depended on the sample's period and type, it would itself reveal
 * those of the case.
 *
 * @param excludedCases the cases from which the reader is currently excluded by a conflict of
 *     interest
 */
record SampleDisclosurePolicy(PersonId reader, List<CaseFile> excludedCases) {

  static SampleDisclosurePolicy of(
      PersonId reader, PartnershipId partnership, PartnershipData data, Store.Tx tx) {
    return new SampleDisclosurePolicy(
        reader,
        tx.parties().casesExcluding(partnership, reader).stream()
            .map(id -> data.asCaseFile(id, data.journal(JournalSubject.ofCase(id), id)))
            .toList());
  }

  /** Returns whether the reader may see the figures of the sample in this entry. */
  boolean isDisclosed(JournalEntry entry) {
    return excludedCases.stream().allMatch(c -> isOutsidePopulation(c, entry.metadata()));
  }

  /**
   * A user never draws from cases they are excluded from, so such a case cannot be in the
   * population of a sample they drew after the exclusion.
   */
  private boolean isOutsidePopulation(CaseFile aCase, EntryMetadata drawn) {
    return drawn.by().person().equals(reader)
        && AccessEngine.accessBefore(aCase, drawn.recorded()).excluded().containsKey(reader);
  }
}
