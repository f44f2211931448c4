package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import org.candour.casework.store.Store;
import org.candour.casework.store.ToConfirmRow;
import org.candour.persistence.row.ColumnTimes;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** The JDBC repository for meeting records that attendees have not yet confirmed. */
public record SqlConfirmations(Sql sql) implements Store.Confirmations {
  @Override
  public void replace(PartnershipId p, String caseId, List<ToConfirmRow> rows) {
    sql.update("delete from to_confirm where partnership = ? and case_id = ?", p.value(), caseId);
    sql.insert(
        "to_confirm (partnership, case_id, person, place, recorded_at, waits)",
        rows.stream()
            .map(
                row ->
                    List.<Object>of(
                        p.value(),
                        caseId,
                        row.person().value(),
                        row.place(),
                        ColumnTimes.compared(row.at()),
                        row.waits()))
            .toList(),
        "");
  }

  @Override
  public List<ToConfirmRow> of(
      PartnershipId p, PersonId person, boolean confirms, Instant since, int most) {
    return sql.query(
        "select case_id, place, max(recorded_at) as at_moment, max(waits) as it_waits from"
            + " to_confirm where partnership = ? and (person = ? or (? and waits)) and recorded_at"
            + " >= ? group by case_id, place order by at_moment desc, case_id, place desc limit "
            + most,
        row ->
            new ToConfirmRow(
                row.getString("case_id"),
                person,
                row.getLong("place"),
                row.getTimestamp("at_moment").toInstant(),
                row.getBoolean("it_waits")),
        List.of(p.value(), person.value(), confirms, ColumnTimes.compared(since)));
  }
}
