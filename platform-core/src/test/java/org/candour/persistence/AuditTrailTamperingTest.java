package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.candour.proof.IntegrityViolation;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Tampering with the audit trail")
class AuditTrailTamperingTest {

  private static void assertDetects(
      AuditTrailFixture ledger, IntegrityViolation.Kind kind, String line) {
    assertDetects(ledger.check(), kind, line);
  }

  private static void assertDetects(
      VerificationReport checked, IntegrityViolation.Kind kind, String line) {
    assertTrue(!checked.isIntact(), "nothing was found");
    IntegrityViolation first = checked.faults().get(0);
    assertEquals(kind + " " + line, first.kind() + " " + first.line());
  }

  @Test
  void is_not_inferred_from_the_number_of_a_matter(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    ledger.tamper(
        "update review_case set matter = true where :p",
        "update reference_counter set last_given = 0 where :p");
    assertEquals(List.of(), ledger.check().faults());
  }

  @Test
  void is_not_reported_for_an_untouched_audit_trail(TestStore db) {
    VerificationReport checked = AuditTrailFixture.on(db).check();
    assertEquals(List.of(), checked.faults());
    assertEquals(List.of(), checked.notes());
    assertTrue(
        checked
            .found()
            .get(0)
            .startsWith(
                "5 entries in 2 journals, 3 personal values and 0 tombstones read; 2 signed"),
        checked.found().get(0));
  }

  @Nested
  class By_an_administrator_bypassing_triggers_is_detected {
    private static String at(String id, long sequence) {
      return " where :p and subject = '" + id + "' and place = " + sequence;
    }

    @Test
    void when_a_column_beside_the_bytes_is_changed(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.tamper("update journal_entry set person = 'tom'" + at(ledger.first(), 3));
      assertDetects(
          ledger,
          IntegrityViolation.Kind.COLUMN,
          "Case L-2026-0001, entry 3: its column “person” says “tom”, its bytes say “sam”.");
    }

    @Test
    void when_the_whole_table_is_truncated(TestStore db) {
      // only this partnership's rows: other tests share the table
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.tamper("delete from personal_value where :p", "delete from journal_entry where :p");
      assertDetects(
          ledger,
          IntegrityViolation.Kind.CUT,
          "Case L-2026-0001, entry 1: the journal is empty, and signed head 2 of 14 January 2026,"
              + " 09:25:00 covers 4: the last 4 entries were cut off.");
      assertEquals(2, ledger.check().faults().size());
    }

    @Test
    void when_a_personal_value_is_replaced(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.tamper(
          "update personal_value set content = replace(content, 'Alex', 'Alan')"
              + at(ledger.first(), 2));
      assertDetects(
          ledger,
          IntegrityViolation.Kind.VALUE_CHANGED,
          "Case L-2026-0001, entry 2: a personal value stored with it does not"
              + " match its hash.");
    }

    @Test
    void when_a_personal_value_is_erased_outside_the_service(TestStore db) throws SQLException {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      String id = ledger.first();
      String value = db.get(tx -> tx.journals().values(ledger.partnership, id)).get(1).id();
      // the runtime user has this grant, because the service performs erasures
      db.run(tx -> tx.journals().erase(ledger.partnership, id, value, AuditTrailFixture.BEGAN));
      assertDetects(
          ledger,
          IntegrityViolation.Kind.ERASED_UNRECORDED,
          "Case L-2026-0001, entry 3: a personal value stored with it was erased,"
              + " and no entry records by whom and why.");
    }

    @Test
    void when_the_tree_heads_that_would_reveal_it_are_deleted_too(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      String id = ledger.first();
      ledger.tamper(
          "delete from personal_value" + at(id, 4),
          "delete from journal_entry" + at(id, 4),
          "delete from head_leaf where :p and counter = 2",
          "delete from signed_head where :p and counter = 2");
      assertDetects(
          ledger,
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: is missing in the database; outside it there are heads up to 2.");
      assertEquals(
          List.of(),
          ledger.check(new TreeHeadDirectory(Path.of("target", "nothing-here"))).faults(),
          "inside the database alone nothing tells: that is what the copy outside is for");
    }

    @Test
    void when_a_published_framework_is_changed_with_its_hash(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.tamper(
          "update framework set text = 'name: other', sha256 = unhex(sha2('name: other', 256))"
              + " where :p");
      assertDetects(
          ledger,
          IntegrityViolation.Kind.TEXT,
          "Framework version 1: differs from the text that was signed.");
    }

    @Test
    void when_the_identity_of_a_case_is_changed(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.tamper(
          "update review_case set reference = 'L-2026-0009' where :p and id = '"
              + ledger.first()
              + "'");
      assertDetects(
          ledger,
          IntegrityViolation.Kind.COUNT,
          "Case L-2026-0009, entry 1: it was opened as L-2026-0001, and is listed as"
              + " L-2026-0009.");
    }
  }
}
