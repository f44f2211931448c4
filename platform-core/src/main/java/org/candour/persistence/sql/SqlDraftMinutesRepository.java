package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.candour.application.store.MeetingRow;
import org.candour.application.store.minutes.DraftMinutesRepository;
import org.candour.application.store.minutes.MinutesTextRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for draft minutes and for who must act on them next. */
public record SqlDraftMinutesRepository(Sql sql) implements DraftMinutesRepository {
  private static final String WHERE_MEETING = " where partnership = ? and body = ? and meeting = ?";

  @Override
  public List<MinutesTextRow> of(PartnershipId partnership, String body, String meeting) {
    return sql.query(
        "select * from minutes_text" + WHERE_MEETING + " order by part",
        SqlDraftMinutesRepository::row,
        List.of(partnership.value(), body, meeting));
  }

  @Override
  public boolean put(PartnershipId partnership, MinutesTextRow row) {
    return row.number() == 1
        ? sql.insertNew(
            "insert into minutes_text (partnership, body, meeting, part, number, person,"
                + " written_at, content) values (?, ?, ?, ?, ?, ?, ?, ?)",
            partnership.value(),
            row.body(),
            row.meeting(),
            row.part(),
            row.number(),
            row.person().value(),
            SqlTimestamps.forStorage(row.at()),
            row.content().array())
        : sql.update(
                "update minutes_text set number = ?, person = ?, written_at = ?, content = ?"
                    + WHERE_MEETING
                    + " and part = ? and number = ?",
                row.number(),
                row.person().value(),
                SqlTimestamps.forStorage(row.at()),
                row.content().array(),
                partnership.value(),
                row.body(),
                row.meeting(),
                row.part(),
                row.number() - 1)
            > 0;
  }

  @Override
  public boolean remove(PartnershipId partnership, String body, String meeting, String part) {
    return sql.update(
            "delete from minutes_text" + WHERE_MEETING + " and part = ?",
            partnership.value(),
            body,
            meeting,
            part)
        > 0;
  }

  @Override
  public void assignTo(
      PartnershipId partnership, String body, String meeting, Optional<PersonId> person) {
    sql.update("delete from minutes_turn" + WHERE_MEETING, partnership.value(), body, meeting);
    person.ifPresent(
        who ->
            sql.update(
                "insert into minutes_turn (partnership, body, meeting, person)"
                    + " values (?, ?, ?, ?)",
                partnership.value(),
                body,
                meeting,
                who.value()));
  }

  @Override
  public List<MeetingRow> assignedTo(PartnershipId partnership, PersonId person) {
    return sql.query(
        "select m.* from minutes_turn t join meeting m on m.partnership = t.partnership"
            + " and m.body = t.body and m.meeting = t.meeting where t.partnership = ?"
            + " and t.person = ? order by m.starts_at, m.body, m.meeting",
        SqlMeetingRepository::meeting,
        List.of(partnership.value(), person.value()));
  }

  static MinutesTextRow row(ResultSet row) throws SQLException {
    return new MinutesTextRow(
        row.getString("body"),
        row.getString("meeting"),
        row.getString("part"),
        row.getInt("number"),
        new PersonId(row.getString("person")),
        row.getTimestamp("written_at").toInstant(),
        ByteString.of(row.getBytes("content")));
  }
}
