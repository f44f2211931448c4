package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The query that joins draft minutes to the meetings projection, and their JDBC row mapper. */
public record SqlDraftMinutesQueries(Sql sql) {

  public List<MeetingRow> assignedTo(PartnershipId partnership, PersonId person) {
    return sql
        .query(
            "select m.* from minutes_turn t join meeting m on m.partnership = t.partnership"
                + " and m.body = t.body and m.meeting = t.meeting where t.partnership = ?"
                + " and t.person = ?",
            SqlMeetingRepository::meeting,
            List.of(partnership, person))
        .stream()
        // The database would sort them in a temporary table.
        .sorted(
            Comparator.comparing(MeetingRow::startsAt)
                .thenComparing(MeetingRow::body)
                .thenComparing(MeetingRow::meeting))
        .toList();
  }

  static MinutesTextRow row(ResultSet row) throws SQLException {
    return new MinutesTextRow(
        row.getString("body"),
        row.getString("meeting"),
        row.getString("part"),
        row.getInt("number"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "written_at").orElseThrow(),
        ByteString.of(row.getBytes("content")));
  }
}
