package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.PartyRow;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.reminders.ReminderRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.tasks.Task;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for the work that reminders are about. */
public record SqlReminderRepository(Sql sql) implements ReminderRepository {
  @Override
  public List<Deadline> deadlines(PartnershipId partnership, Instant from, Instant before) {
    return sql.query(
        "select d.subject, d.review, d.rule, d.step, d.owes, d.rung, d.occurrence, d.due_at,"
            + " d.state, p.review_type from due d force index (due_moment)"
            + " straight_join review_case c force index (primary) on c.partnership = d.partnership and c.id = d.subject"
            + " left join review_progress p force index (primary) on p.partnership = d.partnership"
            + " and p.subject = d.subject and p.review = d.review and p.case_tag = c.tag"
            + " where d.partnership = ? and d.due_at >= ? and d.due_at < ? and d.state <> ?"
            + " order by d.due_at, d.subject, d.line",
        SqlReminderRepository::deadline,
        List.of(
            partnership,
            SqlTimestamps.forComparison(from),
            SqlTimestamps.forComparison(before),
            DueRow.AIM));
  }

  private static Deadline deadline(ResultSet row) throws SQLException {
    return new Deadline(
        row.getString("subject"),
        DueQuery.dueRow(row),
        Optional.ofNullable(row.getString("review_type")));
  }

  @Override
  public List<OpenTaskItem> tasks(
      PartnershipId partnership, List<Task.Kind> kinds, Instant before) {
    List<Object> values =
        new ArrayList<>(List.of(partnership.value(), SqlTimestamps.forComparison(before)));
    kinds.forEach(kind -> values.add(Sql.code(kind)));
    return sql.query(
        SqlTaskRepository.SELECT
            + ", c.reference, c.about from open_task r"
            + SqlProgressRepository.CASE_OF_ROW
            + " where r.partnership = ? and r.due_at < ? and r.purpose in ("
            + Sql.placeholders(kinds)
            + ") order by r.due_at, r.subject, r.review, r.step",
        TaskColumns::item,
        values);
  }

  @Override
  public List<ActionRow> actions(PartnershipId partnership, LocalDate before) {
    return sql.query(
        "select * from case_action where partnership = ? and last_day < ? and "
            + SqlActionRepository.OPEN
            + " order by last_day, case_id, action",
        row -> SqlActionRepository.action(row, Optional.empty()),
        List.of(partnership, before));
  }

  @Override
  public List<OwnNoteRow> privateTasks(PartnershipId partnership, LocalDate before) {
    return sql.query(
        "select n.* from own_note n join review_case c"
            + " on c.partnership = n.partnership and c.id = n.subject"
            + " where n.partnership = ? and n.due_on < ? and n.done = 0"
            + " order by n.due_on, n.subject, n.about",
        SqlNoteQueries::note,
        List.of(partnership, before));
  }

  @Override
  public Map<String, CaseAccessProjection> access(
      PartnershipId partnership, Collection<String> caseIds) {
    if (caseIds.isEmpty()) {
      return Map.of();
    }
    String ofCases = " where partnership = ? and case_id in (" + Sql.placeholders(caseIds) + ")";
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(caseIds);
    Map<String, List<PartyRow>> parties =
        byCase(
            "select case_id, party, valid_until from case_party" + ofCases,
            row ->
                new PartyRow(
                    row.getString(2), Optional.ofNullable(row.getObject(3, LocalDate.class))),
            values);
    Map<String, List<PersonId>> excluded =
        byCase(
            "select case_id, person from case_exclusion" + ofCases,
            row -> new PersonId(row.getString(2)),
            values);
    Set<String> found = new HashSet<>(parties.keySet());
    found.addAll(excluded.keySet());
    Map<String, CaseAccessProjection> access = new HashMap<>();
    for (String id : found) {
      access.put(
          id,
          new CaseAccessProjection(
              parties.getOrDefault(id, List.of()),
              Set.copyOf(excluded.getOrDefault(id, List.of())),
              Map.of()));
    }
    return access;
  }

  /** Groups the rows of a query by their first column, the case id. */
  private <T> Map<String, List<T>> byCase(
      String query, Sql.RowMapper<T> mapper, List<Object> values) {
    Map<String, List<T>> rows = new HashMap<>();
    sql.query(
        query,
        row ->
            rows.computeIfAbsent(row.getString(1), id -> new ArrayList<>()).add(mapper.read(row)),
        values);
    return rows;
  }
}
