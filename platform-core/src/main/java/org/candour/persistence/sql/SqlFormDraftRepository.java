package org.candour.persistence.sql;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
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

  private static final JsonMapper JSON = new JsonMapper();

  private static final String DRAFTS =
      " from kept_form where partnership = ? and length(content) > 0";
  private static final String SELECT =
      "select person, id, kept_at, kept_until, subjects, content" + DRAFTS;

  @Override
  public void put(PartnershipId partnership, FormDraftRow draft) {
    delete(partnership, draft.person(), draft.id());
    insert(partnership, draft, serialise(draft.content()));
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
        partnership.value(),
        draft.person().value(),
        draft.id(),
        draft.savedAt(),
        draft.until(),
        String.join(",", draft.subjects()),
        content);
  }

  @Override
  public boolean delete(PartnershipId partnership, PersonId person, String id) {
    return sql.update(
            "delete" + DRAFTS + " and person = ? and id = ?",
            partnership.value(),
            person.value(),
            id)
        > 0;
  }

  @Override
  public List<FormDraftRow> of(PartnershipId partnership, PersonId person, Instant now) {
    return sql.query(
        SELECT + " and person = ? and kept_until > ? order by kept_at desc, id",
        SqlFormDraftRepository::row,
        List.of(partnership.value(), person.value(), SqlTimestamps.forComparison(now)));
  }

  @Override
  public List<FormDraftRow> about(PartnershipId partnership, String subject) {
    return sql.query(
        SELECT + " and find_in_set(?, subjects) order by person, id",
        SqlFormDraftRepository::row,
        List.of(partnership.value(), subject));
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
            partnership.value(),
            SqlTimestamps.forComparison(now),
            partnership.value(),
            SqlTimestamps.forComparison(now)));
  }

  private static FormDraftRow row(ResultSet row) throws SQLException {
    return new FormDraftRow(
        new PersonId(row.getString("person")),
        row.getString("id"),
        SqlTimestamps.read(row, "kept_at").orElseThrow(),
        SqlTimestamps.read(row, "kept_until").orElseThrow(),
        List.of(row.getString("subjects").split(",", -1)),
        deserialise(row.getBytes("content")));
  }

  private static byte[] serialise(FormDraftRow.Content content) {
    try {
      return JSON.writeValueAsBytes(content);
    } catch (IOException e) {
      throw new IllegalStateException("JSON serialisation failed", e);
    }
  }

  private static FormDraftRow.Content deserialise(byte[] stored) {
    try {
      return JSON.readValue(stored, FormDraftRow.Content.class);
    } catch (IOException e) {
      throw new IllegalStateException("Cannot parse a draft", e);
    }
  }

  @Override
  public void markSaved(
      PartnershipId partnership, PersonId person, String form, Instant now, Instant until) {
    List<String> drafts =
        sql.query(
            "select id" + DRAFTS + " and id like ? limit 1",
            row -> row.getString(1),
            List.of(partnership.value(), form + "%"));
    if (!drafts.isEmpty()) {
      sql.update(
          "delete from kept_form where partnership = ? and person = ? and id = ?",
          partnership.value(),
          person.value(),
          form);
      close(partnership, person, form, now, until);
    }
  }

  @Override
  public List<Instant> savesOf(PartnershipId partnership, String form) {
    return sql.query(
        "select kept_at from kept_form where partnership = ? and id = ?",
        row -> SqlTimestamps.read(row, "kept_at").orElseThrow(),
        List.of(partnership.value(), form));
  }
}
