package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.application.common.store.MeetingRepository;
import org.candour.application.common.store.MeetingRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;

public record SqlMeetingRepository(Sql sql) implements MeetingRepository {

  @Override
  public void upsert(PartnershipId partnership, MeetingRow meeting) {
    sql.update(
        "insert into meeting (partnership, body, meeting, starts_at, state, items)"
            + " values (?, ?, ?, ?, ?, ?) on duplicate key update"
            + " starts_at = values(starts_at), state = values(state), items = values(items)",
        partnership,
        meeting.body(),
        meeting.meeting(),
        SqlTimestamps.forStorage(meeting.startsAt()),
        meeting.state(),
        meeting.items());
  }

  @Override
  public Optional<MeetingRow> find(PartnershipId partnership, String body, String meeting) {
    if (!AsciiKeys.allValid(body, meeting)) {
      return Optional.empty();
    }
    return sql.queryFirst(
        "select * from meeting where partnership = ? and body = ? and meeting = ?",
        SqlMeetingRepository::meeting,
        List.of(partnership, body, meeting));
  }

  @Override
  public List<MeetingRow> between(
      PartnershipId partnership, AccessScope scope, Instant from, Instant until) {
    List<Object> values = new ArrayList<>();
    CaseAccessSql cases = new CaseAccessSql(partnership, scope);
    String shown =
        cases.notExcluded("i.case_id", values)
            + " and i.state not in ('left', 'removed') and ("
            + cases.reads("i.case_id", "i.review", values)
            + " or (i.state = 'listed' and m.starts_at >= ? and exists (select 1 from item_guest g"
            + " where g.partnership = i.partnership and g.body = i.body and g.meeting = i.meeting"
            + " and g.item = i.item and g.person = ?)))";
    values.add(SqlTimestamps.forComparison(LondonTime.startOf(scope.day())));
    values.add(scope.person().value());
    values.addAll(
        List.of(
            partnership.value(),
            SqlTimestamps.forComparison(from),
            SqlTimestamps.forComparison(until)));
    return sql.query(
        "select m.body, m.meeting, m.starts_at, m.state, (select count(*) from meeting_item i where"
            + " i.partnership = m.partnership and i.body = m.body and i.meeting = m.meeting and "
            + shown
            + ") as items from meeting m where m.partnership = ? and m.starts_at >= ?"
            + " and m.starts_at < ? order by m.starts_at, m.body, m.meeting",
        SqlMeetingRepository::meeting,
        values);
  }

  @Override
  public List<MeetingRow> upcoming(PartnershipId partnership, Instant from) {
    return sql.query(
        "select * from meeting where partnership = ? and starts_at >= ? and state <> 'called-off'"
            + " order by starts_at",
        SqlMeetingRepository::meeting,
        List.of(partnership, SqlTimestamps.forComparison(from)));
  }

  @Override
  public void invite(
      PartnershipId partnership, String body, String meeting, String item, PersonId person) {
    sql.update(
        "insert into item_guest (partnership, body, meeting, item, person) values (?, ?, ?, ?, ?)"
            + " on duplicate key update item = values(item)",
        partnership,
        body,
        meeting,
        item,
        person);
  }

  @Override
  public boolean uninvite(
      PartnershipId partnership, String body, String meeting, String item, PersonId person) {
    return sql.changes(
        "delete from item_guest where partnership = ? and body = ? and meeting = ? and item = ?"
            + " and person = ?",
        partnership,
        body,
        meeting,
        item,
        person);
  }

  @Override
  public void upsertItem(PartnershipId partnership, MeetingItemRow item) {
    sql.update(
        "insert into meeting_item (partnership, body, meeting, item, case_id, review, step, state)"
            + " values (?, ?, ?, ?, ?, ?, ?, ?) on duplicate key update case_id = values(case_id),"
            + " review = values(review), step = values(step), state = values(state)",
        partnership,
        item.body(),
        item.meeting(),
        item.item(),
        item.caseId(),
        item.review(),
        item.step(),
        item.state());
  }

  @Override
  public List<MeetingItemRow> items(PartnershipId partnership, String body, String meeting) {
    if (!AsciiKeys.allValid(body, meeting)) {
      return List.of();
    }
    return sql.query(
        "select * from meeting_item where partnership = ? and body = ? and meeting = ?"
            + " order by item",
        SqlMeetingRepository::item,
        List.of(partnership, body, meeting));
  }

  @Override
  public List<CaseMeetingRow> ofCase(PartnershipId partnership, String caseId) {
    if (!AsciiKeys.allValid(caseId)) {
      return List.of();
    }
    return sql.query(
        "select i.*, m.starts_at, m.state as meeting_state, m.items from meeting_item i force index (meeting_item_case)"
            + " straight_join meeting m force index (primary) on m.partnership = i.partnership and m.body = i.body"
            + " and m.meeting = i.meeting where i.partnership = ? and i.case_id = ?"
            + " order by i.body, i.meeting, i.item",
        row -> new CaseMeetingRow(meeting(row, "meeting_state"), item(row)),
        List.of(partnership, caseId));
  }

  @Override
  public List<CaseMeetingRow> ofCases(PartnershipId partnership, List<String> caseIds) {
    if (caseIds.isEmpty()) {
      return List.of();
    }
    return sql
        .query(
            "select i.*, m.starts_at, m.state as meeting_state, m.items from meeting_item i force index (meeting_item_case)"
                + " straight_join meeting m force index (primary) on m.partnership = i.partnership and m.body = i.body"
                + " and m.meeting = i.meeting where i.partnership = ? and i.case_id in ("
                + Sql.placeholders(caseIds)
                + ")",
            row -> new CaseMeetingRow(meeting(row, "meeting_state"), item(row)),
            List.of(partnership, caseIds))
        .stream()
        // The database would sort them in a temporary table.
        .sorted(Comparator.comparing(row -> row.meeting().startsAt()))
        .toList();
  }

  static MeetingRow meeting(ResultSet row) throws SQLException {
    return meeting(row, "state");
  }

  private static MeetingRow meeting(ResultSet row, String state) throws SQLException {
    return new MeetingRow(
        row.getString("body"),
        row.getString("meeting"),
        SqlTimestamps.read(row, "starts_at").orElseThrow(),
        row.getString(state),
        row.getInt("items"));
  }

  private static MeetingItemRow item(ResultSet row) throws SQLException {
    return new MeetingItemRow(
        row.getString("body"),
        row.getString("meeting"),
        row.getString("item"),
        row.getString("case_id"),
        Optional.ofNullable(row.getString("review")),
        Optional.ofNullable(row.getString("step")),
        row.getString("state"));
  }
}
