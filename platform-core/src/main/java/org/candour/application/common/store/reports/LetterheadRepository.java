package org.candour.application.common.store.reports;

import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/** Stores each partnership's letterhead. */
public interface LetterheadRepository {

  Optional<LetterheadRow> find(PartnershipId partnership);

  void save(PartnershipId partnership, LetterheadRow letterhead);
}
