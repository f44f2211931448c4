package org.candour.persistence;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.candour.application.people.auth.SavedFormRepository;
import org.candour.application.people.auth.SavedFormRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.JpaSavedForm;

/** The JPA repository for forms saved after a session ended. */
record JpaSavedFormRepository(JpaRowAccess rows) implements SavedFormRepository {

  @Override
  public void save(PartnershipId partnership, SavedFormRow form) {
    rows.insert(new JpaSavedForm(partnership, form));
  }

  @Override
  public List<SavedFormRow> of(PartnershipId partnership, PersonId person, Instant now) {
    return rows.list(
        "savedForm.of",
        JpaSavedForm.class,
        Parameters.in(partnership)
            .and("person", person)
            .and("now", now.truncatedTo(ChronoUnit.MICROS)),
        JpaSavedForm::row);
  }

  @Override
  public boolean drop(PartnershipId partnership, PersonId person, String id) {
    return AsciiKeys.allValid(id)
        && rows.changes(
            "savedForm.delete", Parameters.in(partnership).and("person", person).and("id", id));
  }

  @Override
  public int dropExpired(PartnershipId partnership, Instant now) {
    return rows.executeUpdate(
        "savedForm.deleteExpired",
        Parameters.in(partnership).and("now", now.truncatedTo(ChronoUnit.MICROS)));
  }
}
