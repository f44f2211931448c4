package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.ConfirmationRepository;
import org.candour.application.common.store.UnconfirmedAttendanceRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for meeting records that attendees have not yet confirmed. */
public record SqlConfirmationRepository(Sql sql) implements ConfirmationRepository {
  @Override
  public void replace(
      PartnershipId partnership, String caseId, List<UnconfirmedAttendanceRow> rows) {
    sql.update(
        "delete from to_confirm where partnership = ? and case_id = ?",
        partnership.value(),
        caseId);
    sql.insert(
        "to_confirm (partnership, case_id, person, place, recorded_at, waits)",
        rows.stream()
            .map(
                row ->
                    List.<Object>of(
                        partnership.value(),
                        caseId,
                        row.person().value(),
                        row.sequence(),
                        SqlTimestamps.forComparison(row.at()),
                        row.waits()))
            .toList(),
        "");
  }

  @Override
  public List<UnconfirmedAttendanceRow> of(
      PartnershipId partnership, PersonId person, boolean confirms, Instant since, int maximum) {
    return sql.query(
        "select case_id, place, max(recorded_at) as at_moment, max(waits) as it_waits from"
            + " to_confirm where partnership = ? and (person = ? or (? and waits)) and recorded_at"
            + " >= ? group by case_id, place order by at_moment desc, case_id, place desc limit "
            + maximum,
        row ->
            new UnconfirmedAttendanceRow(
                row.getString("case_id"),
                person,
                row.getLong("place"),
                SqlTimestamps.read(row, "at_moment").orElseThrow(),
                row.getBoolean("it_waits")),
        List.of(partnership.value(), person.value(), confirms, SqlTimestamps.forComparison(since)));
  }
}
