package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.store.AccessLogRow;
import org.candour.application.common.store.AccessLogRowFixture;
import org.candour.application.common.store.ReadKind;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The access log of a case")
class AccessLogTest {

  private static List<AccessLogRow> page(TestStore db, String subject, int number) {
    return db.get(tx -> tx.requests().reads(db.here(), subject, number));
  }

  @Test
  void is_stored_as_written(TestStore db) {
    String subject = db.openCase(db.here());
    AccessLogRow refused =
        AccessLogRowFixture.of(
            TestStore.id(),
            TestStore.SAM,
            TestStore.NOW,
            ReadKind.HISTORY,
            Optional.of(subject),
            "Clerk — of the court",
            true);
    db.run(tx -> tx.requests().logRead(db.here(), refused));
    assertEquals(List.of(refused), page(db, subject, 1));
  }

  @Test
  void stores_the_new_entries_of_a_batch_that_holds_a_duplicate(TestStore db) {
    String subject = db.openCase(db.here());
    List<AccessLogRow> reads =
        Stream.generate(() -> TestStore.read(TestStore.id(), subject)).limit(3).toList();
    db.run(tx -> tx.requests().logRead(db.here(), reads.get(1)));
    db.run(tx -> tx.requests().logReads(db.here(), reads));
    assertEquals(Set.copyOf(reads), Set.copyOf(page(db, subject, 1)));
  }

  @Test
  void ignores_a_duplicate_id_and_still_stores_later_entries(TestStore db) {
    String subject = db.openCase(db.here());
    AccessLogRow once = TestStore.read(TestStore.id(), subject);
    AccessLogRow next = TestStore.read(TestStore.id(), subject);
    db.run(
        tx -> {
          tx.requests().logRead(db.here(), once);
          tx.requests().logRead(db.here(), once);
          tx.requests().logRead(db.here(), next);
        });
    assertEquals(List.of(next, once), page(db, subject, 1));
    assertEquals(2L, db.<Long>get(tx -> tx.requests().countReads(db.here(), subject)));
  }

  @Test
  void looks_for_an_entry_that_it_has_just_stored_and_sends_no_insert(TestStore db) {
    AccessLogRow read = TestStore.read(TestStore.id(), db.openCase(db.here()));
    Runnable log = () -> db.run(tx -> tx.requests().logRead(db.here(), read));
    assertEquals(1, StatementRecorder.during(log).size());
    List<String> repeat = StatementRecorder.during(log);
    assertEquals(1, repeat.size());
    assertTrue(repeat.get(0).startsWith("select"), repeat.get(0));
  }

  @Test
  void stores_an_entry_whose_first_attempt_was_rolled_back(TestStore db) {
    String subject = db.openCase(db.here());
    AccessLogRow read = TestStore.read(TestStore.id(), subject);
    assertThrows(
        IllegalStateException.class,
        () ->
            db.run(
                tx -> {
                  tx.requests().logRead(db.here(), read);
                  throw new IllegalStateException("the page failed");
                }));
    assertEquals(List.of(), page(db, subject, 1));
    db.run(tx -> tx.requests().logRead(db.here(), read));
    assertEquals(List.of(read), page(db, subject, 1));
  }

  @Test
  void is_paged_the_newest_first(TestStore db) {
    String subject = db.openCase(db.here());
    List<String> ids = IntStream.range(0, 27).mapToObj(i -> TestStore.id()).toList();
    db.run(tx -> ids.forEach(id -> tx.requests().logRead(db.here(), TestStore.read(id, subject))));
    assertEquals(25, page(db, subject, 1).size());
    assertEquals(ids.get(26), page(db, subject, 1).get(0).id());
    assertEquals(
        List.of(ids.get(1), ids.get(0)),
        page(db, subject, 2).stream().map(AccessLogRow::id).toList());
    assertEquals(List.of(), page(db, subject, 3));
  }

  @Test
  void can_read_older_entries_that_have_no_capacity(TestStore db) throws SQLException {
    String subject = db.openCase(db.here());
    try (Connection runtime = db.server().asRuntimeUser()) {
      new Sql(runtime)
          .update(
              "insert into reading (partnership, id, person, read_at, operation, subject)"
                  + " values (?, ?, 'sam', utc_timestamp(6), 'read', ?)",
              db.here().value(),
              TestStore.id(),
              subject);
    }
    AccessLogRow old = page(db, subject, 1).get(0);
    assertEquals(ReadKind.CASE, old.kind());
    assertEquals("", old.capacity());
  }
}
