package org.candour.persistence.sql;

import java.time.Instant;
import java.util.List;
import org.candour.casework.store.ErasureRepository;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.casework.store.notes.OwnNoteRow;
import org.candour.casework.store.returns.ReturnOf;
import org.candour.persistence.row.ColumnTimes;
import org.candour.tenancy.PartnershipId;

/** The SQL for erasing working data. {@link SqlCopies} lists the tables. */
public record SqlErasureRepository(Sql sql) implements ErasureRepository {
  /** Children come before their parents. */
  private static final List<String> WORKING_TABLES =
      List.of(
          "half_return",
          "return_word",
          "own_note",
          "minutes_text",
          "kept_form",
          "reply",
          "trial",
          "draft_revision",
          "draft");

  @Override
  public List<ReturnOf> draftReturns(PartnershipId p, String caseId) {
    String where = " where partnership = ? and subject = ?";
    return sql.query(
        "select review, step, agency from half_return"
            + where
            + " union select review, step, agency from return_word"
            + where
            + " order by 1, 2, 3",
        row -> new ReturnOf(caseId, row.getString(1), row.getString(2), row.getString(3)),
        List.of(p.value(), caseId, p.value(), caseId));
  }

  @Override
  public void deleteDraftAnswer(PartnershipId p, ReturnOf draft, String field) {
    sql.update(
        "delete from half_return where partnership = ? and subject = ? and review = ? and step = ?"
            + " and agency = ? and field = ?",
        p.value(),
        draft.subject(),
        draft.review(),
        draft.step(),
        draft.agency(),
        field);
  }

  @Override
  public List<OwnNoteRow> privateNotes(PartnershipId p, String caseId) {
    return sql.query(
        "select * from own_note where partnership = ? and subject = ? order by person, about",
        SqlOwnNotes::note,
        List.of(p.value(), caseId));
  }

  @Override
  public List<MinutesTextRow> draftMinutes(PartnershipId p, String meeting) {
    return sql.query(
        "select * from minutes_text where partnership = ? and meeting = ? order by part",
        SqlMinutes::row,
        List.of(p.value(), meeting));
  }

  @Override
  public void deleteDrafts(PartnershipId p, String caseId) {
    new SqlCopies(sql).deleteDrafts(p, caseId);
  }

  @Override
  public int countPackFiles(PartnershipId p, String subject) {
    return new SqlCopies(sql).countPacks(p, subject);
  }

  @Override
  public int countSavedForms(PartnershipId p, Instant now) {
    return sql.query(
            "select count(*) from kept_form where partnership = ? and kept_until > ?",
            row -> row.getInt(1),
            List.of(p.value(), ColumnTimes.compared(now)))
        .get(0);
  }

  @Override
  public List<String> subjectsWithPersonalValues(PartnershipId p) {
    return sql.query(
        "select distinct subject from personal_value where partnership = ? and erased_at is null"
            + " order by subject",
        row -> row.getString(1),
        List.of(p.value()));
  }

  @Override
  public void deleteWorkingData(PartnershipId sandbox) {
    for (String table : WORKING_TABLES) {
      sql.update("delete from " + table + " where partnership = ?", sandbox.value());
    }
    sql.update(
        "update callback set address = '', secret = '', earlier = null, earlier_until = null,"
            + " ended_at = coalesce(ended_at, set_at) where partnership = ?",
        sandbox.value());
  }
}
