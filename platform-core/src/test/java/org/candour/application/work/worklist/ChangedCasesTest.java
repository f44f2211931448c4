package org.candour.application.work.worklist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.ChangedCases;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A client that polls for changes with a cursor")
class ChangedCasesTest {
  private static final ChangeCursor BEGINNING = ChangeCursor.of("0").orElseThrow();

  private static String referred(PanelFixture at) {
    return at.refer("officer", PanelFixture.referral("police"));
  }

  private static ListRows.WithCursor<List<ListRows.CaseRow>> read(
      PanelFixture at, String person, ChangeCursor from) {
    return at.casework().lists().changed(at.user(person), from);
  }

  private static ChangeCursor cursor(ListRows.WithCursor<?> answer) {
    return ChangeCursor.of(answer.mark()).orElseThrow();
  }

  private static List<String> references(ListRows.WithCursor<List<ListRows.CaseRow>> answer) {
    return answer.cases().stream().map(ListRows.CaseRow::reference).sorted().toList();
  }

  private static void records(PanelFixture at, String reference) {
    at.onCase("manager", reference, Commands.recordFact("abuse", true));
  }

  @Test
  void gets_what_changed_since_and_each_case_once(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String firstReference = referred(panel);
    String two = referred(panel);
    var all = read(panel, "manager", BEGINNING);
    assertEquals(List.of(firstReference, two), references(all));
    assertEquals(List.of(), references(read(panel, "manager", cursor(all))));
    records(panel, two);
    records(panel, firstReference);
    records(panel, two);
    var next = read(panel, "manager", cursor(all));
    assertEquals(List.of(firstReference, two), references(next));
    assertEquals(List.of(), references(read(panel, "manager", cursor(next))));
    var page =
        panel.casework().lists().casesWithCursor(panel.user("manager"), "", CaseListFilter.NONE, 1);
    assertEquals(2, page.cases().total());
    records(panel, firstReference);
    assertEquals(List.of(firstReference), references(read(panel, "manager", cursor(page))));
  }

  @Test
  void gets_all_of_many_that_changed_at_once(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    List<String> many = Stream.generate(() -> referred(panel)).limit(7).toList();
    var all = read(panel, "manager", BEGINNING);
    assertEquals(many, references(all));
    assertEquals(List.of(), references(read(panel, "manager", cursor(all))));
  }

  /** The first transaction begins before, and commits after, a client has read past the second. */
  @Test
  void misses_nothing_that_was_written_meanwhile(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String slow = referred(panel);
    String quick = referred(panel);
    ChangeCursor from = cursor(read(panel, "manager", BEGINNING));
    ChangeCursor past =
        db.get(
            tx -> {
              var row = tx.cases().byReference(db.here(), slow).orElseThrow();
              tx.cases()
                  .update(
                      db.here(),
                      row,
                      TestStore.projection(tx.parties().of(db.here(), row.id()), List.of()));
              records(panel, quick);
              var meanwhile = read(panel, "manager", from);
              assertEquals(List.of(quick), references(meanwhile));
              return cursor(meanwhile);
            });
    assertEquals(List.of(slow), references(read(panel, "manager", past)));
  }

  @Test
  void gets_only_accessible_cases_and_restarts_when_its_access_changes(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = referred(panel);
    panel.appoint("visitor", "council", "agency", Optional.empty());
    var nothing = read(panel, "visitor", BEGINNING);
    assertEquals(List.of(), references(nothing));
    panel.appoint("visitor", "council", "post", Optional.of("manager"));
    assertEquals(List.of(reference), references(read(panel, "visitor", cursor(nothing))));
    var all = read(panel, "manager", BEGINNING);
    assertNotEquals(
        cursor(all).whose(),
        cursor(read(panel, "officer", BEGINNING)).whose(),
        "a mark is one's own");
  }

  @Test
  void reads_in_pages_and_restarts_after_a_restore(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    List<String> all = List.of(referred(panel), referred(panel), referred(panel));
    ChangeCursor mark = cursor(read(panel, "manager", BEGINNING));
    List<String> read = new ArrayList<>();
    ChangedCases piece = db.get(tx -> tx.changes().since(db.here(), TestStore.ALL, 0, 2));
    assertTrue(piece.more());
    piece.rows().forEach(row -> read.add(row.reference()));
    long upTo = piece.upTo();
    piece = db.get(tx -> tx.changes().since(db.here(), TestStore.ALL, upTo, 2));
    assertFalse(piece.more());
    piece.rows().forEach(row -> read.add(row.reference()));
    assertEquals(all, read.stream().sorted().toList());
    db.run(tx -> tx.changes().restart(db.here(), "r1"));
    assertEquals(all, references(read(panel, "manager", mark)));
  }
}
