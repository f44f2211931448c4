package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.application.common.store.admin.LostPeriod;
import org.candour.application.common.store.admin.LostPeriodRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for lost periods. */
public record SqlLostPeriodRepository(Sql sql) implements LostPeriodRepository {
  @Override
  public void add(PartnershipId partnership, LostPeriod period, Set<LostPeriod.Item> items) {
    sql.insertNew(
        "insert into lost_period (partnership, restore_id, lost_from, lost_until, log_complete) values (?, ?, ?, ?, ?)",
        partnership,
        period.restore(),
        SqlTimestamps.forStorage(period.from()),
        SqlTimestamps.forStorage(period.until()),
        period.logComplete());
    for (LostPeriod.Item item : items) {
      sql.update(
          "insert into lost_item (partnership, restore_id, kind, reference) values (?, ?, ?, ?)",
          partnership,
          period.restore(),
          item.kind().name(),
          item.reference());
    }
  }

  @Override
  public List<LostPeriod> open(PartnershipId partnership) {
    return sql.query(
        "select restore_id, lost_from, lost_until, log_complete from lost_period"
            + " where partnership = ? and completed_at is null order by lost_from",
        row ->
            new LostPeriod(
                row.getString(1),
                SqlTimestamps.read(row, 2).orElseThrow(),
                SqlTimestamps.read(row, 3).orElseThrow(),
                row.getBoolean(4)),
        List.of(partnership));
  }

  @Override
  public List<LostPeriod.Item> items(PartnershipId partnership, String restore) {
    return sql.query(
        "select kind, reference from lost_item where partnership = ? and restore_id = ? order by reference",
        row -> new LostPeriod.Item(LostPeriod.Kind.valueOf(row.getString(1)), row.getString(2)),
        List.of(partnership, restore));
  }

  @Override
  public void complete(PartnershipId partnership, String restore, PersonId by, Instant at) {
    sql.update(
        "update lost_period set completed_by = ?, completed_at = ?"
            + " where partnership = ? and restore_id = ? and completed_at is null",
        by,
        SqlTimestamps.forStorage(at),
        partnership,
        restore);
  }

  @Override
  public void skipReferences(PartnershipId partnership, int year, long count) {
    long last =
        sql.lastInsertId(
            "insert into reference_counter (partnership, for_year, last_given)"
                + " values (?, ?, last_insert_id(?))"
                + " on duplicate key update last_given = last_insert_id(last_given + ?)",
            partnership,
            year,
            count,
            count);
    sql.update(
        "insert into reference_gap (partnership, for_year, last_skipped, skipped) values (?, ?, ?, ?)",
        partnership,
        year,
        last,
        count);
  }
}
