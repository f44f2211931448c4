package org.candour.persistence.sql;

import java.time.Instant;
import java.util.Comparator;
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
    sql.update("delete from to_confirm where partnership = ? and case_id = ?", partnership, caseId);
    sql.insert(
        "to_confirm (partnership, case_id, person, place, recorded_at, waits)",
        rows.stream()
            .map(
                row ->
                    List.of(
                        partnership,
                        caseId,
                        row.person().value(),
                        row.sequence(),
                        SqlTimestamps.forComparison(row.at()),
                        row.waits()))
            .toList());
  }

  @Override
  public List<UnconfirmedAttendanceRow> of(
      PartnershipId partnership,
      PersonId person,
      boolean confirms,
      Instant waitingSince,
      Instant othersSince) {
    String select =
        "select case_id, place, recorded_at, waits from to_confirm force index (%s) where partnership = ? and recorded_at >= ? and ";
    // The attendees' rows for one entry differ only in the person.
    return sql
        .query(
            select.formatted("to_confirm_waits")
                + "waits = true and (? or person = ?) union all "
                + select.formatted("to_confirm_person")
                + "person = ? and not waits",
            row ->
                new UnconfirmedAttendanceRow(
                    row.getString("case_id"),
                    person,
                    row.getLong("place"),
                    SqlTimestamps.read(row, "recorded_at").orElseThrow(),
                    row.getBoolean("waits")),
            List.of(
                partnership,
                SqlTimestamps.forComparison(waitingSince),
                confirms,
                person,
                partnership,
                SqlTimestamps.forComparison(othersSince),
                person))
        .stream()
        .distinct()
        .sorted(
            Comparator.comparing(UnconfirmedAttendanceRow::at, Comparator.reverseOrder())
                .thenComparing(UnconfirmedAttendanceRow::caseId)
                .thenComparing(UnconfirmedAttendanceRow::sequence, Comparator.reverseOrder()))
        .toList();
  }
}
