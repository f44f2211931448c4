package org.candour.persistence;

import java.util.Optional;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.JpaLetterhead;

/** The JPA repository for letterheads. */
record JpaLetterheadRepository(JpaRowAccess rows) implements LetterheadRepository {

  @Override
  public Optional<LetterheadRow> find(PartnershipId partnership) {
    return rows.find("letterhead.find", JpaLetterhead.class, Parameters.in(partnership))
        .map(JpaLetterhead::row);
  }

  @Override
  public void save(PartnershipId partnership, LetterheadRow letterhead) {
    rows.executeUpdate("letterhead.delete", Parameters.in(partnership));
    rows.insert(new JpaLetterhead(partnership, letterhead));
  }
}
