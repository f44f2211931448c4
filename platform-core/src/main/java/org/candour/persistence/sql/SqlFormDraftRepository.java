package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.notes.FormDraftRepository;
import org.candour.application.common.store.notes.FormDraftRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/**
 * The SQL implementation of {@link FormDraftRepository}. The marker of a closed draft is a row with
 * empty content.
 */
public record SqlFormDraftRepository(Sql sql) implements FormDraftRepository {

  private static final String DRAFTS =
      " from kept_form where partnership = ? and length(content) > 0";
  private static final String SELECT =
      "select person, id, kept_at, kept_until, subjects, content" + DRAFTS;

  @Override
  public void put(PartnershipId partnership, FormDraftRow draft) {
    delete(partnership, draft.person(), draft.id());
    insert(partnership, draft, ProjectionJson.write(draft.content()));
  }

  @Override
  public void close(
      PartnershipId partnership, PersonId person, String id, Instant now, Instant until) {
    delete(partnership, person, id);
    FormDraftRow.Content none = new FormDraftRow.Content("", "", Map.of());
    insert(partnership, new FormDraftRow(person, id, now, until, List.of(), none), new byte[0]);
  }

  private void insert(PartnershipId partnership, FormDraftRow draft, byte[] content) {
    sql.insertNew(
        "insert into kept_form (partnership, person, id, kept_at, kept_until, sealed, subjects, content)"
            + " values (?, ?, ?, ?, ?, '', ?, ?)",
        partnership,
        draft.person(),
        draft.id(),
        draft.savedAt(),
        draft.until(),
        String.join(",", draft.subjects()),
        content);
  }

  @Override
  public boolean delete(PartnershipId partnership, PersonId person, String id) {
    return sql.changes("delete" + DRAFTS + " and person = ? and id = ?", partnership, person, id);
  }

  @Override
  public List<FormDraftRow> of(PartnershipId partnership, PersonId person, Instant now) {
    return sql.query(
        SELECT + " and person = ? and kept_until > ? order by kept_at desc, id",
        SqlFormDraftRepository::row,
        List.of(partnership, person, SqlTimestamps.forComparison(now)));
  }

  @Override
  public List<FormDraftRow> about(PartnershipId partnership, String subject) {
    return sql.query(
        SELECT + " and find_in_set(?, subjects) order by person, id",
        SqlFormDraftRepository::row,
        List.of(partnership, subject));
  }

  @Override
  public List<PersonId> authors(PartnershipId partnership, Instant now) {
    return sql.query(
        "select distinct person"
            + DRAFTS
            + " and kept_until > ? union select person from referral_draft"
            + " where partnership = ? and person <> '' and kept_until > ?",
        row -> new PersonId(row.getString(1)),
        List.of(
            partnership,
            SqlTimestamps.forComparison(now),
            partnership,
            SqlTimestamps.forComparison(now)));
  }

  private static FormDraftRow row(ResultSet row) throws SQLException {
    return new FormDraftRow(
        new PersonId(row.getString("person")),
        row.getString("id"),
        SqlTimestamps.read(row, "kept_at").orElseThrow(),
        SqlTimestamps.read(row, "kept_until").orElseThrow(),
        List.of(row.getString("subjects").split(",", -1)),
        ProjectionJson.read(row.getBytes("content"), FormDraftRow.Content.class));
  }

  @Override
  public void markSaved(
      PartnershipId partnership, PersonId person, String form, Instant now, Instant until) {
    List<String> drafts =
        sql.strings(
            "select id" + DRAFTS + " and id like ? limit 1", List.of(partnership, form + "%"));
    if (!drafts.isEmpty()) {
      sql.update(
          "delete from kept_form where partnership = ? and person = ? and id = ?",
          partnership,
          person,
          form);
      close(partnership, person, form, now, until);
    }
  }

  @Override
  public List<Instant> savesOf(PartnershipId partnership, String form) {
    return sql.query(
        "select kept_at from kept_form where partnership = ? and id = ?",
        row -> SqlTimestamps.read(row, "kept_at").orElseThrow(),
        List.of(partnership, form));
  }
}
