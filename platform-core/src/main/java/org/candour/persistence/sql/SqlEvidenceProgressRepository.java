package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.evidence.EvidenceProgressRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for the progress of downloads of evidence. */
public record SqlEvidenceProgressRepository(Sql sql) implements EvidenceProgressRepository {
  @Override
  public void save(PartnershipId partnership, PersonId person, int percent, Instant now) {
    sql.update(
        "insert into evidence_progress (partnership, person, percent, updated_at)"
            + " values (?, ?, ?, ?) on duplicate key update percent = ?, updated_at = ?",
        partnership,
        person,
        percent,
        SqlTimestamps.forComparison(now),
        percent,
        SqlTimestamps.forComparison(now));
  }

  @Override
  public Optional<Integer> find(PartnershipId partnership, PersonId person, Instant after) {
    return sql.queryFirst(
        "select percent from evidence_progress"
            + " where partnership = ? and person = ? and updated_at > ?",
        row -> row.getInt("percent"),
        List.of(partnership, person, SqlTimestamps.forComparison(after)));
  }

  @Override
  public void remove(PartnershipId partnership, PersonId person) {
    sql.update(
        "delete from evidence_progress where partnership = ? and person = ?", partnership, person);
  }
}
