package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.OpenTo;
import org.candour.casework.store.OwnNotes;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.casework.store.notes.OwnTaskItem;
import org.candour.persistence.row.ColumnTimes;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

public record SqlOwnNotes(Sql sql) implements OwnNotes {

  @Override
  public List<OwnNoteRow> of(PartnershipId p, String subject, PersonId person) {
    return sql.query(
        "select * from own_note where partnership = ? and subject = ? and person = ?"
            + " order by about",
        SqlOwnNotes::note,
        List.of(p.value(), subject, person.value()));
  }

  @Override
  public void put(PartnershipId p, OwnNoteRow note) {
    sql.update(
        "delete from own_note where partnership = ? and subject = ? and person = ? and about = ?",
        p.value(),
        note.subject(),
        note.person().value(),
        note.about());
    if (note.content().length() > 0) {
      sql.update(
          "insert into own_note (partnership, subject, person, about, written_at, content, due_on,"
              + " done) values (?, ?, ?, ?, ?, ?, ?, ?)",
          p.value(),
          note.subject(),
          note.person().value(),
          note.about(),
          ColumnTimes.kept(note.at()),
          note.content().array(),
          note.by().orElse(null),
          note.done());
    }
  }

  @Override
  public List<OwnTaskItem> tasks(PartnershipId p, OpenTo to, int most) {
    List<Object> values = new ArrayList<>(List.of(p.value(), to.person().value()));
    String open = new OpenCases(p, to).and("n.subject", values);
    values.add(most);
    return sql.query(
        "select n.*, c.reference from own_note n join review_case c"
            + " on c.partnership = n.partnership and c.id = n.subject"
            + " where n.partnership = ? and n.person = ? and n.due_on is not null and n.done = 0"
            + open
            + " order by n.due_on, n.subject, n.about limit ?",
        row -> new OwnTaskItem(row.getString("reference"), note(row)),
        values);
  }

  @Override
  public int forgetOfThoseWhoLeft(PartnershipId p, LocalDate day) {
    return sql.update(
        "delete from own_note where partnership = ? and not exists (select 1 from appointment a"
            + " where a.partnership = own_note.partnership and a.person = own_note.person"
            + " and a.withdrawn = 0 and (a.valid_until is null or a.valid_until >= ?))",
        p.value(),
        day);
  }

  static OwnNoteRow note(ResultSet row) throws SQLException {
    return new OwnNoteRow(
        row.getString("subject"),
        new PersonId(row.getString("person")),
        row.getString("about"),
        row.getTimestamp("written_at").toInstant(),
        Octets.of(row.getBytes("content")),
        Optional.ofNullable(row.getObject("due_on", LocalDate.class)),
        row.getBoolean("done"));
  }
}
