package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.StoredReply;
import org.candour.application.common.store.erasure.ErasureRepository;
import org.candour.persistence.sql.ErasureTargets;
import org.candour.persistence.sql.Sql;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An erasure reaches the copies of what is erased")
class ErasedCopiesTest {

  /**
   * Columns for names and codes do not count as free text, because they are shorter than any
   * narrative.
   */
  private static final String ROOM_FOR_TEXT =
      "select distinct table_name from information_schema.columns where table_schema = database()"
          + " and table_name <> 'flyway_schema_history' and data_type in ('tinytext', 'text',"
          + " 'mediumtext', 'longtext', 'tinyblob', 'blob', 'mediumblob', 'longblob', 'json')";

  @Test
  void in_every_table_that_has_room_for_text(TestStore db) throws SQLException {
    try (Connection owner = db.server().asOwner()) {
      TreeSet<String> tables = new TreeSet<>(new Sql(owner).strings(ROOM_FOR_TEXT, List.of()));
      TreeSet<String> told = new TreeSet<>(ErasureTargets.REMOVE.keySet());
      told.addAll(ErasureTargets.NONE.keySet());
      told.addAll(ErasureTargets.DRAFTS.keySet());
      assertEquals(told, tables, "a table is to be reached by an erasure, or said why not");
    }
  }

  /** How each column that is wide enough for a name is erased, or why it holds none. */
  private static final Map<String, String> SHORT_TEXT =
      Map.ofEntries(
          Map.entry("person.name", "derived from the partnership's journal"),
          Map.entry("person.address", "derived from the partnership's journal"),
          Map.entry("review_case.about", "derived from the case's journal"),
          Map.entry("invitation.name", "cleared when the first user accepts"),
          Map.entry("partnership.name", "the name of an organisation"),
          Map.entry("draft.title", "deleted with the policy draft"),
          Map.entry("case_party.party", "ids"),
          Map.entry("past_review.title", "deleted with the past review"),
          Map.entry("past_review.source", "deleted with the past review"),
          Map.entry("past_item.source", "deleted with the item or its past review"),
          Map.entry(
              "letterhead.address", "the partnership's office; the business unit can clear it"),
          Map.entry("letterhead.email", "a team mailbox; the business unit can clear it"),
          Map.entry("public_release.title", "published text; withdrawing empties it"),
          Map.entry("public_release.reviewer", "published text; withdrawing empties it"),
          Map.entry("public_release.edition_note", "published text; withdrawing empties it"),
          Map.entry("public_release.address", "published text; withdrawing empties it"),
          Map.entry(
              "public_referral.email",
              "cleared when the referral is erased, or anything in its case"),
          Map.entry("referral_file.name", "deleted when the referral is accepted or erased"),
          Map.entry("release_file.label", "text from the framework"),
          Map.entry("open_task.name", "text from the framework"),
          Map.entry("open_task.owner_name", "text from the framework"),
          Map.entry("review_progress.stage", "text from the framework"),
          Map.entry("review_progress.phase_name", "text from the framework"),
          Map.entry("review_progress.review_name", "text from the framework"),
          Map.entry("review_progress.outcome_name", "text from the framework"),
          Map.entry("review_progress.clock_caption", "text from the framework"),
          Map.entry("reading.capacity", "role names from the framework"),
          Map.entry("reading.part", "names from the framework and entry numbers"));

  @Test
  void in_every_column_that_has_room_for_a_name(TestStore db) throws SQLException {
    try (Connection owner = db.server().asOwner()) {
      List<String> columns =
          new Sql(owner)
              .strings(
                  "select concat(table_name, '.', column_name) from information_schema.columns"
                      + " where table_schema = database() and table_name <> 'flyway_schema_history'"
                      + " and data_type = 'varchar' and character_set_name <> 'ascii' and character_maximum_length > 80",
                  List.of());
      assertThat(columns)
          .as("Erase the new column, and say how in SHORT_TEXT")
          .containsExactlyInAnyOrderElementsOf(SHORT_TEXT.keySet());
    }
  }

  @Test
  void in_every_table_of_drafts_when_a_case_or_a_sandbox_is_erased(TestStore db) {
    String caseId =
        (String) TenancyTest.fill(db).getOrDefault("CaseRepository.byId", List.of()).get(0);
    assertThat(ErasureTargets.DRAFTS.keySet()).allMatch(table -> rows(db, table, "true") > 0);

    db.repository(ErasureRepository.class).deleteDrafts(db.there(), caseId);
    db.repository(ErasureRepository.class).deleteWorkingData(db.there());
    assertThat(ErasureTargets.DRAFTS.keySet())
        .as("another tenant's erasure")
        .allMatch(table -> rows(db, table, "true") > 0);

    db.repository(ErasureRepository.class).deleteDrafts(db.here(), caseId);
    assertThat(ErasureTargets.DRAFTS.keySet())
        .allMatch(
            table ->
                rows(
                        db,
                        table,
                        table.equals("minutes_text") ? "part = 'i1'" : "subject = '" + caseId + "'")
                    == 0);

    db.repository(ErasureRepository.class).deleteWorkingData(db.here());
    assertThat(ErasureTargets.DRAFTS.keySet()).allMatch(table -> rows(db, table, "true") == 0);
    assertThat(ErasureTargets.REMOVE.keySet()).allMatch(table -> rows(db, table, "true") == 0);
    assertThat(rows(db, "draft_revision", "true")).isZero();
    assertThat(rows(db, "callback", "address <> ''")).isZero();
  }

  private static int rows(TestStore db, String table, String condition) {
    String query = "select count(*) from " + table + " where partnership = ? and " + condition;
    return db.store()
        .withSql(sql -> sql.query(query, row -> row.getInt(1), List.of(db.here().value())))
        .get(0);
  }

  @Test
  void in_replies_about_the_case_and_its_meetings_and_no_other(TestStore db) {
    String id = db.openCase(db.here());
    String reference = db.get(tx -> tx.cases().byId(db.here(), id)).orElseThrow().reference();
    db.run(
        tx -> {
          tx.meetings()
              .upsert(db.here(), new MeetingRow("panel", "m1", TestStore.NOW, "called", 1));
          tx.meetings()
              .upsertItem(
                  db.here(),
                  new MeetingItemRow(
                      "panel", "m1", "i1", id, Optional.empty(), Optional.empty(), "open"));
          for (String where : List.of(reference, "m1", "another")) {
            tx.requests()
                .saveReply(
                    db.here(),
                    TestStore.SAM,
                    "DoStep",
                    "key-" + where,
                    new StoredReply(TestStore.sha(), 200, ByteString.utf8(where), TestStore.NOW));
          }
        });
    assertEquals(2, db.get(tx -> tx.journals().eraseCopies(db.here(), id)).intValue());
    assertFalse(replied(db, "key-" + reference));
    assertFalse(replied(db, "key-m1"));
    assertTrue(replied(db, "key-another"));
  }

  private static boolean replied(TestStore db, String key) {
    return db.asked(tx -> tx.requests().reply(db.here(), TestStore.SAM, "DoStep", key).isPresent());
  }
}
