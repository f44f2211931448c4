package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.work.search.SearchRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The SQL implementation of {@link SearchRepository}. */
public record SqlSearchRepository(Sql sql) implements SearchRepository {
  @Override
  public List<OwnNoteRow> notesBy(PartnershipId partnership, PersonId author) {
    return sql.query(
        "select * from own_note where partnership = ? and person = ? order by subject, about",
        SqlNoteQueries::note,
        List.of(partnership, author.value()));
  }

  @Override
  public List<MinutesTextRow> draftMinutes(PartnershipId partnership) {
    return sql.query(
        "select * from minutes_text where partnership = ? order by body, meeting, part",
        SqlDraftMinutesQueries::row,
        List.of(partnership));
  }

  @Override
  public List<PersonId> otherNoteAuthors(PartnershipId partnership, AccessScope scope) {
    List<Object> values = new ArrayList<>(List.of(partnership.value(), scope.person().value()));
    String accessible = new CaseAccessSql(partnership, scope).and("n.subject", values);
    return sql.query(
        "select distinct n.person from own_note n where n.partnership = ? and n.person <> ?"
            + accessible,
        row -> new PersonId(row.getString(1)),
        values);
  }

  @Override
  public List<String> agenciesWithDrafts(PartnershipId partnership, AccessScope scope) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String accessible = new CaseAccessSql(partnership, scope).and("h.subject", values);
    return sql.strings(
        "select distinct h.agency from half_return h where h.partnership = ?" + accessible, values);
  }
}
