package org.candour.persistence.sql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.application.common.store.erasure.ErasureRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The SQL for erasing working data. {@link ErasureTargets} lists the tables. */
public record SqlErasureRepository(Sql sql) implements ErasureRepository {
  /** Children come before their parents. */
  private static final List<String> WORKING_TABLES =
      List.of(
          "half_return",
          "return_word",
          "own_note",
          "survey_answer",
          "past_item",
          "past_review",
          "minutes_text",
          "case_words",
          "kept_form",
          "reply",
          "trial",
          "draft_revision",
          "draft");

  @Override
  public List<ReturnKey> draftReturns(PartnershipId partnership, String caseId) {
    String where = " where partnership = ? and subject = ?";
    return sql.query(
        "select review, step, agency from half_return"
            + where
            + " union select review, step, agency from return_word"
            + where
            + " order by 1, 2, 3",
        row -> new ReturnKey(caseId, row.getString(1), row.getString(2), row.getString(3)),
        List.of(partnership, caseId, partnership, caseId));
  }

  @Override
  public void deleteDraftAnswer(PartnershipId partnership, ReturnKey draft, String field) {
    sql.update(
        "delete from half_return where partnership = ? and subject = ? and review = ? and step = ?"
            + " and agency = ? and field = ?",
        partnership,
        draft.subject(),
        draft.review(),
        draft.step(),
        draft.agency(),
        field);
  }

  @Override
  public List<OwnNoteRow> privateNotes(PartnershipId partnership, String caseId) {
    return sql.query(
        "select * from own_note where partnership = ? and subject = ? order by person, about",
        SqlNoteQueries::note,
        List.of(partnership, caseId));
  }

  @Override
  public List<MinutesTextRow> draftMinutes(PartnershipId partnership, String meeting) {
    return sql.query(
        "select * from minutes_text where partnership = ? and meeting = ? order by part",
        SqlDraftMinutesQueries::row,
        List.of(partnership, meeting));
  }

  @Override
  public void deleteDrafts(PartnershipId partnership, String caseId) {
    new ErasureTargets(sql).deleteDrafts(partnership, caseId);
  }

  @Override
  public int countPackFiles(PartnershipId partnership, String subject) {
    return new ErasureTargets(sql).countPacks(partnership, subject);
  }

  @Override
  public int countSavedForms(PartnershipId partnership, Set<String> subjects, Instant now) {
    List<Object> values = new ArrayList<>(List.of(partnership, SqlTimestamps.forComparison(now)));
    values.addAll(subjects);
    return sql.queryOne(
        "select count(*) from kept_form where partnership = ? and content is null and kept_until > ?"
            + " and (subjects is null"
            + " or find_in_set(?, subjects)".repeat(subjects.size())
            + ")",
        row -> row.getInt(1),
        values);
  }

  @Override
  public List<String> subjectsWithPersonalValues(PartnershipId partnership) {
    return sql.strings(
        "select distinct subject from personal_value where partnership = ? and erased_at is null"
            + " order by subject",
        List.of(partnership));
  }

  @Override
  public void deleteWorkingData(PartnershipId sandbox) {
    for (String table : WORKING_TABLES) {
      sql.update("delete from " + table + " where partnership = ?", sandbox);
    }
    // expired rather than deleted, so that their files are removed with them
    sql.update(
        "update referral_draft set content = '', kept_until = used_at where partnership = ?",
        sandbox);
    sql.update(
        "update callback set address = '', secret = '', earlier = null, earlier_until = null,"
            + " ended_at = coalesce(ended_at, set_at) where partnership = ?",
        sandbox);
  }
}
