package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.notes.NoteRepository.CaseWithTasks;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The statements on private notes that involve other tables: case access and appointments. */
public record SqlNoteQueries(Sql sql) {
  private static final String WITH_CASE =
      "select c.*, n.subject, n.person, n.about as note_about, n.written_at, n.content, n.due_on, n.done";

  public List<OwnTaskItem> tasks(PartnershipId partnership, AccessScope scope, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value(), scope.person().value()));
    String open = new CaseAccessSql(partnership, scope).and("n.subject", values);
    values.add(maximum);
    return sql.query(
        WITH_CASE
            + " from own_note n force index (own_note_due) straight_join review_case c"
            + " force index (primary) on c.partnership = n.partnership and c.id = n.subject"
            + " where n.partnership = ? and n.person = ? and n.due_on is not null and n.done = 0"
            + open
            + " order by n.due_on, n.subject, n.about limit ?",
        SqlNoteQueries::task,
        values);
  }

  public List<OwnNoteRow> everyonesTasks(PartnershipId partnership, LocalDate before) {
    return sql.query(
        "select n.* from own_note n force index (own_note_open) straight_join review_case c"
            + " force index (primary) on c.partnership = n.partnership and c.id = n.subject"
            + " where n.partnership = ? and n.done = 0 and n.due_on < ?"
            + " order by n.due_on, n.subject, n.about",
        SqlNoteQueries::note,
        List.of(partnership, before));
  }

  public Optional<CaseWithTasks> withCase(
      PartnershipId partnership, String reference, PersonId person) {
    if (!AsciiKeys.allValid(reference)) {
      return Optional.empty();
    }
    List<CaseWithTasks> rows =
        sql.query(
            WITH_CASE
                + " from review_case c force index (review_case_reference) left join own_note n force index (primary) on n.partnership = c.partnership and n.subject = c.id"
                + " and n.person = ? and n.due_on is not null and n.done = 0 where c.partnership = ? and c.reference = ?",
            found ->
                new CaseWithTasks(
                    SqlCaseRepository.row(found),
                    found.getString("person") == null ? List.of() : List.of(task(found))),
            List.of(person, partnership, reference));
    return rows.stream()
        .findFirst()
        .map(
            first ->
                new CaseWithTasks(
                    first.row(), rows.stream().flatMap(each -> each.ownTasks().stream()).toList()));
  }

  public int deleteForLeavers(PartnershipId partnership, LocalDate day) {
    return sql.update(
        "delete from own_note where partnership = ? and not exists (select 1 from appointment a"
            + " where a.partnership = own_note.partnership and a.person = own_note.person"
            + " and a.withdrawn = 0 and (a.valid_until is null or a.valid_until >= ?))",
        partnership,
        day);
  }

  static OwnNoteRow note(ResultSet row) throws SQLException {
    return note(row, "about");
  }

  static OwnNoteRow note(ResultSet row, String aboutColumn) throws SQLException {
    return new OwnNoteRow(
        row.getString("subject"),
        new PersonId(row.getString("person")),
        row.getString(aboutColumn),
        SqlTimestamps.read(row, "written_at").orElseThrow(),
        ByteString.of(row.getBytes("content")),
        Optional.ofNullable(row.getObject("due_on", LocalDate.class)),
        row.getBoolean("done"));
  }

  private static OwnTaskItem task(ResultSet row) throws SQLException {
    CaseRow inCase = SqlCaseRepository.row(row);
    return new OwnTaskItem(inCase.reference(), inCase.about(), note(row, "note_about"));
  }
}
