package org.candour.persistence.sql;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Lists where a subject's text may be stored outside its journal and personal values. An erasure
 * runs one delete statement for each such table. A test reads the schema and verifies that no table
 * with a text column is missed.
 */
public record ErasureTargets(Sql sql) {
  /**
   * Matches each placeholder with any column name, to decide whether to bind the partnership or the
   * subject.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("(?:(\\w+) = )?\\?");

  /**
   * The statement for each table that deletes one subject's copies. For a body, it deletes the
   * stored responses about every body's meetings and duties, because they are not linked to a
   * particular body.
   */
  public static final Map<String, String> REMOVE = deleteStatements();

  /**
   * By table: what deletes the unsent work on a case when the whole case is erased. Erasing single
   * answers only redacts these rows.
   */
  public static final Map<String, String> DRAFTS =
      Map.of(
          "half_return",
          "delete from half_return where partnership = ? and subject = ?",
          "return_word",
          "delete from return_word where partnership = ? and subject = ?",
          "survey_answer",
          "delete from survey_answer where partnership = ? and subject = ?",
          "own_note",
          "delete from own_note where partnership = ? and subject = ?",
          "minutes_text",
          "delete from minutes_text where partnership = ? and part in (select i.item"
              + " from meeting_item i where i.partnership = minutes_text.partnership"
              + " and i.case_id = ?)");

  /**
   * The pack files that may repeat a journal's values. Takes the partnership twice, then the
   * subject.
   */
  private static final String AFFECTED_PACKS =
      " partnership = ? and pack in (select k.id from pack k join subject s"
          + " on s.partnership = k.partnership and s.id = k.subject"
          + " where k.partnership = ? and (s.id = ? or s.kind = 'body'))";

  /** The tables with text columns that never hold a case's answers, each with the reason. */
  public static final Map<String, String> NONE =
      Map.ofEntries(
          Map.entry("framework", "the published policy"),
          Map.entry("framework_examples", "examples of a policy, with invented people"),
          Map.entry("draft_revision", "a policy that is being written, with its examples"),
          Map.entry("calendar", "closure days"),
          Map.entry("review_case", "its listing holds ids, codes and dates"),
          Map.entry("board_figures", "counts, case ids and names from the framework"),
          Map.entry("case_summary", "dates, ids and names from the framework"),
          Map.entry("review_progress", "dates, ids and names from the framework"),
          Map.entry("past_review", "removed whole, by itself or with the case that continues it"),
          Map.entry("past_item", "removed singly, or with its past review"),
          Map.entry("journal_entry", "a commitment stands in place of each personal value"),
          Map.entry("personal_value", "what is erased itself"),
          Map.entry("refusal", "names rules, never values; nothing is added to it"),
          Map.entry("file_piece", "files, sealed with keys that go with the values of their entry"),
          Map.entry(
              "file_text", "the text of files, encrypted with their keys and erased with them"),
          Map.entry("pack", "entries and page numbers; files made of it go with any erasure"),
          Map.entry(
              "public_referral",
              "emptied when a case accepts it, and otherwise redacted or erased whole"),
          Map.entry("head_key", "public keys"),
          Map.entry(
              "referral_draft", "a referral that no case has yet; its answers go when it is sent"),
          Map.entry("letterhead", "the partnership's own address and logo"),
          Map.entry(
              "public_release",
              "published text, emptied on withdrawal, which an erasure requires or is told to skip"),
          Map.entry("signed_head", "hashes and counts"),
          Map.entry("trial", "a policy, steps and days: no answer of a case"),
          Map.entry("move_case", "why a case stays on its version, by steps alone"),
          Map.entry(
              "sign_in_session", "a sealed ticket for signing out, which says nothing of a case"));

  private static Map<String, String> deleteStatements() {
    Map<String, String> remove = new LinkedHashMap<>();
    remove.put(
        "reply",
        "delete from reply where partnership = ? and body in ("
            + "select cast(c.reference as binary) from review_case c"
            + " where c.partnership = reply.partnership and c.id = ? union all"
            + " select cast(i.meeting as binary) from meeting_item i"
            + " where i.partnership = reply.partnership and i.case_id = ? union all"
            + " select cast('people' as binary) from subject s"
            + " where s.partnership = reply.partnership and s.id = ? and s.kind = 'partnership'"
            + " union all select cast(m.meeting as binary) from meeting m, subject b"
            + " where m.partnership = reply.partnership and b.partnership = reply.partnership"
            + " and b.id = ? and b.kind = 'body') or partnership = ?"
            + " and operation in ('DoDuty', 'DoDutyForPeriod', 'TakeBackDuty', 'Erase')"
            + " and exists (select 1 from subject d where d.partnership = reply.partnership"
            + " and d.id = ? and d.kind = 'body')");
    // Saved forms other than drafts are encrypted with keys that only browsers hold, so they cannot
    // be redacted. One that an earlier release saved does not say what it is about.
    remove.put(
        "kept_form",
        "delete from kept_form where partnership = ? and content is null"
            + " and (subjects is null or find_in_set(?, subjects))");
    remove.put("case_words", "delete from case_words where partnership = ? and case_id = ?");
    return remove;
  }

  void deleteDrafts(PartnershipId partnership, String caseId) {
    DRAFTS
        .values()
        .forEach(statement -> sql.update(statement, parameters(statement, partnership, caseId)));
    sql.update(
        "delete from kept_form where partnership = ? and find_in_set(?, subjects)",
        partnership,
        caseId);
  }

  int countPacks(PartnershipId partnership, String subject) {
    return sql.queryOne(
        "select count(*) from pack_copy where" + AFFECTED_PACKS,
        row -> row.getInt(1),
        List.of(partnership, partnership, subject));
  }

  int deleteCopies(PartnershipId partnership, String subject) {
    int reached = 0;
    for (String statement : REMOVE.values()) {
      reached += sql.update(statement, parameters(statement, partnership, subject));
    }
    // an accepted referral keeps only these: the case has the rest
    reached +=
        sql.update(
            "update public_referral set email = null, fingerprint = null"
                + " where partnership = ? and case_id = ? and fingerprint is not null",
            partnership,
            subject);
    return reached + deletePackFiles(partnership, subject);
  }

  /**
   * Deletes generated pack files, which repeat the erased data; they are regenerated on demand. All
   * meeting packs are deleted because the cases they mention are not recorded.
   */
  private int deletePackFiles(PartnershipId partnership, String subject) {

    sql.update(
        "update attached_file set sealed_key = null where partnership = ?"
            + " and id in (select file from pack_copy where"
            + AFFECTED_PACKS
            + ")",
        partnership,
        partnership,
        partnership,
        subject);
    return sql.update(
        "delete from pack_copy where" + AFFECTED_PACKS, partnership, partnership, subject);
  }

  /**
   * Returns the statement's parameters: the partnership for that column and the subject for all
   * others.
   */
  private static Object[] parameters(String statement, PartnershipId partnership, String subject) {
    return PLACEHOLDER
        .matcher(statement)
        .results()
        .map(found -> "partnership".equals(found.group(1)) ? partnership.value() : subject)
        .toArray();
  }
}
