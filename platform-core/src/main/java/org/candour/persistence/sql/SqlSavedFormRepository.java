package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.candour.application.auth.SavedFormRepository;
import org.candour.application.auth.SavedFormRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

public record SqlSavedFormRepository(Sql sql) implements SavedFormRepository {

  @Override
  public void save(PartnershipId partnership, SavedFormRow form) {
    sql.update(
        "insert into kept_form (partnership, person, id, kept_at, kept_until, sealed)"
            + " values (?, ?, ?, ?, ?, ?)",
        partnership.value(),
        form.person().value(),
        form.id(),
        SqlTimestamps.forStorage(form.keptAt()),
        SqlTimestamps.forStorage(form.until()),
        form.sealed().array());
  }

  @Override
  public List<SavedFormRow> of(PartnershipId partnership, PersonId person, Instant now) {
    return sql.query(
        "select * from kept_form where partnership = ? and person = ? and kept_until > ?"
            + " order by id",
        SqlSavedFormRepository::row,
        List.of(partnership.value(), person.value(), SqlTimestamps.forComparison(now)));
  }

  @Override
  public boolean drop(PartnershipId partnership, PersonId person, String id) {
    return AsciiKeys.allValid(id)
        && sql.update(
                "delete from kept_form where partnership = ? and person = ? and id = ?",
                partnership.value(),
                person.value(),
                id)
            > 0;
  }

  @Override
  public int dropExpired(PartnershipId partnership, Instant now) {
    return sql.update(
        "delete from kept_form where partnership = ? and kept_until <= ?",
        partnership.value(),
        SqlTimestamps.forComparison(now));
  }

  private static SavedFormRow row(ResultSet row) throws SQLException {
    return new SavedFormRow(
        new PersonId(row.getString("person")),
        row.getString("id"),
        row.getTimestamp("kept_at").toInstant(),
        row.getTimestamp("kept_until").toInstant(),
        ByteString.of(row.getBytes("sealed")));
  }
}
