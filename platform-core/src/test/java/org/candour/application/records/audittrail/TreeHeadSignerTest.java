package org.candour.application.records.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.candour.application.records.audittrail.TreeHeadSigner.SigningResult;
import org.candour.persistence.AuditTrailFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.SigningKey;
import org.candour.proof.VerificationKey;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The tree head of a partnership is signed")
class TreeHeadSignerTest {
  private static long counter(SigningResult sealed) {
    return sealed.signed().map(s -> s.head().counter()).orElse(0L);
  }

  private static List<SignedTreeHead> externalHeads(AuditTrailFixture ledger) throws IOException {
    return SignedTreeHead.parse(Files.readString(ledger.folder.heads(ledger.partnership.value())));
  }

  private static List<SignedTreeHead> databaseHeads(TestStore db, AuditTrailFixture ledger) {
    return db.repository(TreeHeadRepository.class).after(ledger.partnership, 0, 100);
  }

  @Test
  void when_something_was_added_and_is_also_stored_externally(TestStore db) throws IOException {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    assertEquals(2, databaseHeads(db, ledger).size());
    assertEquals(databaseHeads(db, ledger), externalHeads(ledger));
    ledger.facts(ledger.first(), "Lee");
    SigningResult sealed = ledger.signHead();
    assertEquals(3, counter(sealed));
    assertEquals(6, sealed.signed().orElseThrow().head().entries());
    assertEquals(databaseHeads(db, ledger), externalHeads(ledger));
  }

  @Test
  void not_again_when_nothing_was_added_but_once_a_day(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    assertEquals(Optional.empty(), ledger.signHead().signed());
    ledger.later(Duration.ofHours(23));
    assertEquals(Optional.empty(), ledger.signHead().signed());
    ledger.later(Duration.ofHours(1));
    assertEquals(3, counter(ledger.signHead()));
    assertEquals(Optional.empty(), ledger.signHead().signed());
  }

  @Test
  void and_the_external_copy_is_restored_if_lost_or_torn(TestStore db) throws IOException {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    var file = ledger.folder.heads(ledger.partnership.value());
    String whole = Files.readString(file);
    for (String left :
        List.of("", whole.substring(0, whole.length() - 30), whole.substring(0, 90))) {
      Files.writeString(file, left);
      assertEquals(Optional.empty(), ledger.signHead().refused());
      assertEquals(whole, Files.readString(file));
    }
    Files.delete(file);
    assertEquals(Optional.empty(), ledger.signHead().refused());
    assertEquals(whole, Files.readString(file));
  }

  @Test
  void under_a_new_key_while_the_old_one_stays_known(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    VerificationKey old = ledger.key.publicKey();
    ledger.key = SigningKey.generate();
    ledger.facts(ledger.first(), "Lee");
    assertEquals(
        ledger.key.publicKey().id(), ledger.signHead().signed().orElseThrow().head().key());
    assertEquals(
        Set.of(old, ledger.key.publicKey()),
        Set.copyOf(db.repository(TreeHeadRepository.class).keys(ledger.partnership)));
    assertTrue(ledger.signing().keys().contains(old));
    assertEquals(List.of(), ledger.check().faults());
  }

  @Test
  void and_a_key_planted_in_the_database_is_not_copied_to_the_external_store(TestStore db)
      throws IOException {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    VerificationKey verificationKey = SigningKey.generate().publicKey();
    db.repository(TreeHeadRepository.class)
        .addKey(ledger.partnership, verificationKey, AuditTrailFixture.BEGAN);
    ledger.facts(ledger.first(), "Lee");
    ledger.signHead();
    String keys = Files.readString(ledger.folder.keys(ledger.partnership.value()));
    assertEquals(List.of(ledger.key.publicKey()), VerificationKey.parse(keys));
  }

  @Test
  void not_over_an_audit_trail_that_differs_from_the_one_signed(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    String id = ledger.first();
    ledger.tamper(
        "delete from personal_value where :p and subject = '" + id + "' and place = 4",
        "delete from journal_entry where :p and subject = '" + id + "' and place = 4");
    assertEquals(
        "the journal " + id + " is not the one that was signed",
        ledger.signHead().refused().orElseThrow());
    ledger.tamper("delete from personal_value where :p", "delete from journal_entry where :p");
    assertEquals("a signed journal is missing", ledger.signHead().refused().orElseThrow());
    assertEquals(2, databaseHeads(db, ledger).size());
  }

  @Test
  void not_over_another_text_than_was_signed(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    ledger.tamper("update framework set text = 'name: other' where :p");
    assertEquals(
        "the published text “framework 1” differs from the one that was signed",
        ledger.signHead().refused().orElseThrow());
  }

  @Test
  void not_when_the_external_copy_has_a_different_history(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    ledger.tamper(
        "delete from head_leaf where :p and counter = 2",
        "delete from signed_head where :p and counter = 2");
    assertEquals(
        "signed head 2 of " + ledger.partnership + " exists outside the database, but not in it",
        ledger.signHead().refused().orElseThrow());
    assertEquals(1, databaseHeads(db, ledger).size());
  }

  @Test
  void once_when_several_nodes_sign_concurrently(TestStore db) throws Exception {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    ledger.facts(ledger.first(), "Lee");
    ledger.later(Duration.ofMinutes(5));
    ExecutorService nodes = Executors.newFixedThreadPool(4);
    try {
      List<Callable<SigningResult>> all = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        all.add(() -> ledger.signing().signIfChanged(ledger.partnership));
      }
      long signed = 0;
      for (Future<SigningResult> future : nodes.invokeAll(all)) {
        assertEquals(Optional.empty(), future.get().refused());
        signed += future.get().signed().isPresent() ? 1 : 0;
      }
      assertEquals(1, signed);
    } finally {
      nodes.shutdownNow();
    }
    assertEquals(3, databaseHeads(db, ledger).size());
    assertEquals(List.of(), ledger.check().faults());
  }

  @Test
  void and_verified_when_later_external_heads_were_tampered_with(TestStore db) throws IOException {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    var file = ledger.folder.heads(ledger.partnership.value());
    String bent = Files.readString(file).replaceFirst("entries 3", "entries 4");
    Files.writeString(file, bent, StandardOpenOption.TRUNCATE_EXISTING);
    assertFalse(ledger.check().isIntact());
    assertEquals(
        "Signed head 1: differs from the copy outside the database.",
        ledger.check().faults().get(0).line());
  }
}
