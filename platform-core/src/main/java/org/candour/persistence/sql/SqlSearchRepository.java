package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.List;
import org.candour.casework.store.OpenTo;
import org.candour.casework.store.SearchRepository;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** The SQL implementation of {@link SearchRepository}. */
public record SqlSearchRepository(Sql sql) implements SearchRepository {
  @Override
  public List<OwnNoteRow> notesBy(PartnershipId p, PersonId author) {
    return sql.query(
        "select * from own_note where partnership = ? and person = ? order by subject, about",
        SqlOwnNotes::note,
        List.of(p.value(), author.value()));
  }

  @Override
  public List<MinutesTextRow> draftMinutes(PartnershipId p) {
    return sql.query(
        "select * from minutes_text where partnership = ? order by body, meeting, part",
        SqlMinutes::row,
        List.of(p.value()));
  }

  @Override
  public List<PersonId> otherNoteAuthors(PartnershipId p, OpenTo to) {
    List<Object> values = new ArrayList<>(List.of(p.value(), to.person().value()));
    String accessible = new OpenCases(p, to).and("n.subject", values);
    return sql.query(
        "select distinct n.person from own_note n where n.partnership = ? and n.person <> ?"
            + accessible,
        row -> new PersonId(row.getString(1)),
        values);
  }

  @Override
  public List<String> agenciesWithDrafts(PartnershipId p, OpenTo to) {
    List<Object> values = new ArrayList<>(List.of(p.value()));
    String accessible = new OpenCases(p, to).and("h.subject", values);
    return sql.query(
        "select distinct h.agency from half_return h where h.partnership = ?" + accessible,
        row -> row.getString(1),
        values);
  }
}
