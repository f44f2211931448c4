package org.candour.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.RecordCopy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Verification of a partnership's audit trail")
class AuditTrailVerifierTest {
  private final InMemoryAuditTrail shire = new InMemoryAuditTrail();

  @BeforeEach
  void two_cases_and_two_signed_heads() {
    shire.open(1);
    shire.sign();
    shire.open(2);
    shire.facts("case-1", "Kim", 4);
    shire.sign();
  }

  private void assertDetects(IntegrityViolation.Kind kind, String line) {
    assertDetects(shire.check(), kind, line);
  }

  private static void assertDetects(
      VerificationReport checked, IntegrityViolation.Kind kind, String line) {
    assertTrue(!checked.isIntact(), "nothing was found");
    assertEquals(kind + " " + line, checked.faults().get(0).kind() + " " + first(checked));
  }

  private static String first(VerificationReport checked) {
    return checked.faults().get(0).line();
  }

  private List<AuditEntryRow> rows() {
    return shire.rows.get("case-1");
  }

  private List<AuditValueRow> values() {
    return shire.values.get("case-1");
  }

  @Test
  void passes_an_intact_audit_trail() {
    VerificationReport checked = shire.check(shire.copy());
    assertEquals(List.of(), checked.faults());
    assertEquals(List.of(), checked.notes());
    assertTrue(
        checked.found().get(0).startsWith("7 entries in 2 journals, 5 personal values"),
        checked.found().get(0));
  }

  @Test
  void reports_unsigned_entries_and_skipped_comparisons() {
    shire.facts("case-2", "Lee", 4);
    List<String> notes = shire.check().notes();
    assertEquals("1 entry is not yet covered by a signed head.", notes.get(0));
    assertTrue(notes.get(1).startsWith("The heads were not compared"), notes.get(1));
    assertEquals(List.of(), shire.check().faults());
  }

  @Nested
  class Finds_in_a_journal {
    @Test
    void bytes_that_were_changed() {
      AuditEntryRow row = rows().get(1);
      String bent = row.content().orElseThrow().utf8().replace("\"mo\"", "\"me\"");
      rows().set(1, with(row, row.sequence(), ByteString.utf8(bent)));
      assertDetects(
          IntegrityViolation.Kind.CHANGED, "Case NS-2026-0001, entry 2: its content was changed.");
    }

    @Test
    void a_column_that_disagrees_with_the_bytes() {
      AuditEntryRow row = rows().get(1);
      Map<String, String> columns = new HashMap<>(row.columns());
      columns.put("person", "me");
      rows().set(1, RecordCopy.with(row, "columns", columns));
      assertDetects(
          IntegrityViolation.Kind.COLUMN,
          "Case NS-2026-0001, entry 2: its column “person” says “me”, its bytes say “mo”.");
    }

    @Test
    void an_entry_that_was_taken_out() {
      rows().remove(2);
      assertDetects(
          IntegrityViolation.Kind.MISSING,
          "Case NS-2026-0001, entry 3: is missing; the next one present is entry 4.");
    }

    @Test
    void an_entry_that_was_taken_out_with_those_after_it_moved_up() {
      rows().remove(1);
      rows().set(1, with(rows().get(1), 2));
      rows().set(2, with(rows().get(2), 3));
      assertDetects(
          IntegrityViolation.Kind.MOVED,
          "Case NS-2026-0001, entry 2: this entry was written as entry 3: an entry"
              + " before it was removed.");
    }

    @Test
    void two_entries_that_were_swapped() {
      AuditEntryRow second = rows().get(1);
      AuditEntryRow third = rows().get(2);
      rows().set(1, with(third, 2));
      rows().set(2, with(second, 3));
      assertDetects(
          IntegrityViolation.Kind.MOVED,
          "Case NS-2026-0001, entry 2: it and entry 3 were swapped.");
    }

    @Test
    void the_bytes_of_another_entry() {
      AuditEntryRow second = rows().get(1);
      rows().set(1, with(second, 2, rows().get(2).content().orElseThrow()));
      assertDetects(
          IntegrityViolation.Kind.MOVED,
          "Case NS-2026-0001, entry 2: its bytes are those of entry 3.");
    }

    @Test
    void an_inserted_entry() {
      AuditEntryRow put =
          InMemoryAuditTrail.row(
              "case-1", 3, rows().get(1).hash(), "{\"kind\":\"facts-recorded\"}");
      rows().add(2, put);
      rows().set(3, with(rows().get(3), 4));
      rows().set(4, with(rows().get(4), 5));
      values().replaceAll(v -> v.sequence() < 3 ? v : InMemoryAuditTrail.at(v, v.sequence() + 1));
      assertDetects(
          IntegrityViolation.Kind.MOVED,
          "Case NS-2026-0001, entry 4: this entry was written as entry 3: an entry"
              + " was inserted before it.");
    }

    @Test
    void a_tail_that_was_cut_off() {
      values().remove(2);
      rows().remove(3);
      assertDetects(
          IntegrityViolation.Kind.CUT,
          "Case NS-2026-0001, entry 4: the journal ends at entry 3, and signed head 2 of 14 January"
              + " 2026, 09:25:00 covers 4: the last 1 entry was cut off.");
    }

    @Test
    void a_chain_rewritten_from_an_entry_onwards() {
      rows().remove(3);
      values().remove(2);
      shire.facts("case-1", "Jo", 4);
      assertDetects(
          IntegrityViolation.Kind.REWRITTEN,
          "Case NS-2026-0001, entry 4: the chain is consistent, but signed head 2"
              + " of 14 January 2026, 09:25:00 covers a different one: entry 4 was"
              + " rewritten after it was signed.");
    }

    @Test
    void a_journal_that_is_gone() {
      shire.journals.remove("case-2");
      shire.references.remove("NS-2026-0002");
      assertDetects(
          IntegrityViolation.Kind.CUT,
          "The journal of case-2: it is gone; 3 entries of it were signed.");
    }

    private AuditEntryRow with(AuditEntryRow row, long sequence) {
      return with(row, sequence, row.content().orElseThrow());
    }

    private AuditEntryRow with(AuditEntryRow row, long sequence, ByteString content) {
      return new AuditEntryRow(
          row.subject(),
          sequence,
          row.format(),
          row.previous(),
          row.hash(),
          Optional.of(content),
          ParsedEntry.of(content).columns());
    }
  }

  @Nested
  class Finds_beside_a_journal {
    private void value(Optional<ByteString> salt, Optional<ByteString> content, boolean erased) {
      AuditValueRow row = values().get(0);
      values()
          .set(
              0,
              new AuditValueRow(
                  row.subject(),
                  row.sequence(),
                  row.id(),
                  salt,
                  content,
                  erased ? Optional.of(InMemoryAuditTrail.BEGAN) : Optional.empty(),
                  false));
    }

    @Test
    void a_replaced_personal_value() {
      value(values().get(0).salt(), Optional.of(ByteString.utf8("{}")), false);
      assertDetects(
          IntegrityViolation.Kind.VALUE_CHANGED,
          "Case NS-2026-0001, entry 2: a personal value stored with it does not"
              + " match its hash.");
    }

    @Test
    void a_personal_value_that_is_gone_without_a_tombstone() {
      values().remove(0);
      assertDetects(
          IntegrityViolation.Kind.VALUE_MISSING,
          "Case NS-2026-0001, entry 2: a personal value that it commits to is"
              + " missing, and no erasure is recorded.");
    }

    @Test
    void a_tombstone_that_no_entry_accounts_for() {
      value(Optional.empty(), Optional.empty(), true);
      assertDetects(
          IntegrityViolation.Kind.ERASED_UNRECORDED,
          "Case NS-2026-0001, entry 2: a personal value stored with it was erased,"
              + " and no entry records by whom and why.");
    }

    @Test
    void nothing_when_an_entry_accounts_for_the_tombstone() {
      value(Optional.empty(), Optional.empty(), true);
      erasure();
      assertEquals(List.of(), shire.check().faults());
      assertTrue(shire.check().found().get(0).contains("1 tombstone"));
    }

    private void erasure() {
      shire.append(
          "case-1",
          "{\"kind\":\"values-erased\",\"erased\":[{\"place\":2,\"field\":\"name\",\"value\":"
              + "\"case-1-value-2\"}]}");
    }

    @Test
    void a_value_that_was_erased_and_is_back() {
      erasure();
      assertDetects(
          IntegrityViolation.Kind.NOT_ERASED,
          "Case NS-2026-0001, entry 2: a personal value that was erased is still"
              + " stored with it.");
    }

    @Test
    void a_value_that_no_entry_commits_to() {
      AuditValueRow row = values().get(0);
      values()
          .add(
              1,
              new AuditValueRow(
                  row.subject(), 2, "more", row.salt(), row.content(), Optional.empty(), false));
      assertDetects(
          IntegrityViolation.Kind.VALUE_STRANGE,
          "Case NS-2026-0001, entry 2: 1 personal value stored with it that it"
              + " does not refer to.");
    }

    @Test
    void a_published_text_that_was_changed() {
      AuditTrailSnapshot.Text text = shire.texts.get(0);
      shire.texts.set(
          0, new AuditTrailSnapshot.Text(text.leaf(), ByteString.utf8("name: Southshire")));
      assertDetects(
          IntegrityViolation.Kind.TEXT,
          "Framework version 1: is not the text that was published: its hash differs.");
    }

    @Test
    void a_published_text_that_was_changed_with_its_hash() {
      shire.texts.remove(0);
      shire.text(MerkleLeaf.Kind.FRAMEWORK, "name: Southshire");
      assertDetects(
          IntegrityViolation.Kind.TEXT,
          "Framework version 1: differs from the text that was signed.");
    }

    @Test
    void a_case_that_is_listed_under_another_reference() {
      JournalIdentity journal = shire.journals.get("case-1");
      shire.journals.put(
          "case-1",
          new JournalIdentity(journal.id(), "case", Optional.of("NS-2026-0009"), Optional.empty()));
      assertDetects(
          IntegrityViolation.Kind.COUNT,
          "Case NS-2026-0009, entry 1: it was opened as NS-2026-0001, and is listed as"
              + " NS-2026-0009.");
    }

    @Test
    void an_issued_number_without_a_case() {
      shire.numbers.put(2026, 3L);
      assertDetects(
          IntegrityViolation.Kind.COUNT,
          "The cases of 2026: number 3 was given to a case that is not there.");
    }

    @Test
    void a_listed_appointment_without_an_entry() {
      shire.appointed = Optional.of(Map.of());
      shire.listed.put("a1", "“post manager” of “ann”");
      assertDetects(
          IntegrityViolation.Kind.APPOINTED,
          "The list of appointments: “post manager” of “ann” is listed, and no entry says so.");
    }

    @Test
    void a_listed_appointment_that_differs_from_the_journal() {
      shire.appointed = Optional.of(Map.of("a1", "“post clerk” of “ann”"));
      shire.listed.put("a1", "“post manager” of “ann”");
      assertDetects(
          IntegrityViolation.Kind.APPOINTED,
          "The list of appointments: “post manager” of “ann” is listed, and the journal says:"
              + " “post clerk” of “ann”.");
    }

    @Test
    void a_journalled_appointment_that_is_not_listed() {
      shire.appointed = Optional.of(Map.of("a1", "“post clerk” of “ann”"));
      assertDetects(
          IntegrityViolation.Kind.APPOINTED,
          "The list of appointments: “post clerk” of “ann” is in the journal, and"
              + " is not listed.");
    }

    @Test
    void a_number_that_was_never_given() {
      shire.numbers.put(2026, 1L);
      assertDetects(
          IntegrityViolation.Kind.COUNT,
          "The cases of 2026: number 2 is used in a reference, and was never allocated.");
    }
  }

  @Nested
  class Finds_among_the_signed_heads {
    @Test
    void one_that_is_missing() {
      shire.heads.remove(0);
      assertDetects(
          IntegrityViolation.Kind.HEAD,
          "Signed head 1: is missing; the next one present is signed head 2.");
    }

    @Test
    void one_signed_with_a_foreign_key() {
      TreeHead head = shire.heads.get(1).head();
      shire.heads.set(1, SigningKey.generate().sign(head));
      assertDetects(
          IntegrityViolation.Kind.SIGNATURE, "Signed head 2: is not signed by a known key.");
    }

    @Test
    void a_planted_key_when_the_keys_are_known_externally() {
      ExternalHeadStore headStore =
          ExternalHeadStore.of(List.of(), Optional.of(List.of(shire.key.publicKey())));
      SigningKey signingKey = SigningKey.generate();
      shire.keys.add(signingKey.publicKey());
      TreeHead h = shire.heads.get(1).head();
      shire.heads.set(1, signingKey.sign(RecordCopy.with(h, "key", signingKey.publicKey().id())));
      assertDetects(
          shire.check(headStore),
          IntegrityViolation.Kind.SIGNATURE,
          "Signed head 2: is not signed by a known key.");
    }

    @Test
    void changes_to_the_data_stored_with_a_head() {
      StampedLeaf leaf = shire.leaves.get(shire.leaves.size() - 1);
      shire.leaves.remove(leaf);
      assertDetects(
          IntegrityViolation.Kind.HEAD,
          "Signed head 2: does not match the stored Merkle leaves of the journals.");
    }

    @Test
    void deleted_heads_that_remain_in_the_external_copy() {
      ExternalHeadStore headStore = shire.copy();
      shire.heads.remove(1);
      shire.leaves.removeIf(l -> l.counter() == 2);
      assertDetects(
          shire.check(headStore),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: is missing in the database; outside it there are heads up to 2.");
    }

    @Test
    void heads_that_were_all_signed_again_over_a_tampered_audit_trail() {
      ExternalHeadStore headStore = shire.copy();
      shire.clearHeads();
      shire.rows.get("case-1").remove(3);
      shire.values.get("case-1").remove(2);
      shire.sign();
      assertDetects(
          shire.check(headStore),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 1: differs from the copy outside the database.");
    }
  }

  /**
   * A verifier who kept a copy of the heads from before the restore is told why some are missing.
   */
  @Nested
  class In_a_database_that_was_restored_from_a_backup {
    private List<SignedTreeHead> both = List.of();
    private ExternalHeadStore before = ExternalHeadStore.none();
    private String hash = "";

    @BeforeEach
    void a_copy_of_the_heads_is_kept_elsewhere() {
      both = List.copyOf(shire.heads);
      before = shire.copy();
      hash = both.get(1).head().hash().hex();
    }

    @Test
    void explains_the_heads_that_were_lost() {
      shire.restore(1);
      shire.recordRestore(1, 2, hash);
      shire.sign();
      VerificationReport checked = shire.check(before);
      assertEquals(List.of(), checked.faults());
      assertEquals(
          "The database was restored from a backup of 14 January 2026, 09:00:00. Signed head 2 was"
              + " lost with what it held.",
          checked.notes().get(0));
    }

    @Test
    void does_the_same_in_the_directory_that_continues_from_the_backup() {
      List<SignedTreeHead> all = new ArrayList<>(both);
      shire.restore(1);
      shire.recordRestore(1, 2, hash);
      shire.sign();
      all.add(shire.heads.get(1));
      ExternalHeadStore folder = ExternalHeadStore.of(all, Optional.of(shire.keys));
      assertEquals(List.of(), shire.check(folder).faults());
      assertEquals(1, shire.check(folder).notes().size());
      shire.sign();
      assertEquals(List.of(), shire.check(folder).faults());
    }

    @Test
    void finds_deleted_heads_if_no_restore_is_recorded() {
      shire.restore(1);
      shire.facts("case-1", "Lou", 4);
      shire.sign();
      assertDetects(
          shire.check(before),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: differs from the copy outside the database.");
    }

    @Test
    void rejects_a_restore_entry_that_names_the_wrong_heads() {
      shire.restore(1);
      shire.recordRestore(1, 2, "00ff");
      shire.sign();
      assertDetects(
          shire.check(before),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: differs from the copy outside the database.");
    }

    @Test
    void rejects_a_restore_entry_that_no_later_head_covers() {
      shire.restore(1);
      shire.recordRestore(1, 2, hash);
      assertDetects(
          shire.check(before),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: is missing in the database; outside it there are heads up to 2.");
    }

    @Test
    void rejects_a_restore_entry_signed_with_an_externally_unknown_key() {
      shire.restore(1);
      shire.recordRestore(1, 2, hash);
      shire.signWith(SigningKey.generate());
      ExternalHeadStore heads = ExternalHeadStore.of(both, Optional.empty());
      assertDetects(
          shire.check(heads),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 2: differs from the copy outside the database.");
    }

    /**
     * An attacker with write access to the database alone has the restore entry signed first and
     * then truncates the audit trail.
     */
    @Test
    void rejects_a_restore_entry_written_in_advance() {
      shire.recordRestore(3, 99, "00ff");
      shire.sign();
      shire.facts("case-1", "Lou", 5);
      shire.sign();
      ExternalHeadStore later = shire.copy();
      shire.restore(3);
      assertDetects(
          shire.check(later),
          IntegrityViolation.Kind.OUTSIDE,
          "Signed head 4: is missing in the database; outside it there are heads up to 4.");
    }
  }
}
