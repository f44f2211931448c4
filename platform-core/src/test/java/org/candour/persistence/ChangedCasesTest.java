package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.ChangeMark;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Lists;
import org.candour.casework.store.Store.ChangedCases;
import org.candour.criteria.Value;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A client that polls for changes with a cursor")
class ChangedCasesTest {
  private static final ChangeMark BEGINNING = ChangeMark.of("0").orElseThrow();

  private static String referred(Panel at) {
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "police",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    return done(at.casework().cases().refer(at.who("officer"), referral, Terms.now())).reference();
  }

  private static Lists.Marked<List<Lists.CaseRow>> read(Panel at, String person, ChangeMark from) {
    return at.casework().lists().changed(at.who(person), from);
  }

  private static ChangeMark mark(Lists.Marked<?> answer) {
    return ChangeMark.of(answer.mark()).orElseThrow();
  }

  private static List<String> references(Lists.Marked<List<Lists.CaseRow>> answer) {
    return answer.cases().stream().map(Lists.CaseRow::reference).sorted().toList();
  }

  private static void records(Panel at, String reference) {
    at.onCase(
        "manager", reference, new Command.RecordFacts(Map.of("abuse", new Value.YesNo(true))));
  }

  @Test
  void gets_what_changed_since_and_each_case_once(TestStore db) {
    Panel panel = Panel.appointed(db);
    String one = referred(panel);
    String two = referred(panel);
    var all = read(panel, "manager", BEGINNING);
    assertEquals(List.of(one, two), references(all));
    assertEquals(List.of(), references(read(panel, "manager", mark(all))));
    records(panel, two);
    records(panel, one);
    records(panel, two);
    var next = read(panel, "manager", mark(all));
    assertEquals(List.of(one, two), references(next));
    assertEquals(List.of(), references(read(panel, "manager", mark(next))));
    var page = panel.casework().lists().casesFrom(panel.who("manager"), "", 1);
    assertEquals(2, page.cases().total());
    records(panel, one);
    assertEquals(List.of(one), references(read(panel, "manager", mark(page))));
  }

  @Test
  void gets_all_of_many_that_changed_at_once(TestStore db) {
    Panel panel = Panel.appointed(db);
    List<String> many = Stream.generate(() -> referred(panel)).limit(7).toList();
    var all = read(panel, "manager", BEGINNING);
    assertEquals(many, references(all));
    assertEquals(List.of(), references(read(panel, "manager", mark(all))));
  }

  /** The first transaction begins before, and commits after, a client has read past the second. */
  @Test
  void misses_nothing_that_was_written_meanwhile(TestStore db) {
    Panel panel = Panel.appointed(db);
    String slow = referred(panel);
    String quick = referred(panel);
    ChangeMark from = mark(read(panel, "manager", BEGINNING));
    ChangeMark past =
        db.get(
            tx -> {
              var row = tx.cases().byReference(db.here(), slow).orElseThrow();
              tx.cases().update(db.here(), row, tx.parties().of(db.here(), row.id()), List.of());
              records(panel, quick);
              var meanwhile = read(panel, "manager", from);
              assertEquals(List.of(quick), references(meanwhile));
              return mark(meanwhile);
            });
    assertEquals(List.of(slow), references(read(panel, "manager", past)));
  }

  @Test
  void gets_no_case_that_does_not_open_and_begins_anew_once_others_do(TestStore db) {
    Panel panel = Panel.appointed(db);
    String reference = referred(panel);
    panel.appoint("visitor", "council", "agency", Optional.empty());
    var nothing = read(panel, "visitor", BEGINNING);
    assertEquals(List.of(), references(nothing));
    panel.appoint("visitor", "council", "post", Optional.of("manager"));
    assertEquals(List.of(reference), references(read(panel, "visitor", mark(nothing))));
    var all = read(panel, "manager", BEGINNING);
    assertNotEquals(
        mark(all).whose(), mark(read(panel, "officer", BEGINNING)).whose(), "a mark is one's own");
  }

  @Test
  void reads_in_pieces_and_begins_anew_after_a_restore(TestStore db) {
    Panel panel = Panel.appointed(db);
    List<String> all = List.of(referred(panel), referred(panel), referred(panel));
    ChangeMark mark = mark(read(panel, "manager", BEGINNING));
    List<String> read = new ArrayList<>();
    ChangedCases piece = db.get(tx -> tx.changes().since(db.here(), TestStore.ALL, 0, 2));
    assertTrue(piece.more());
    piece.rows().forEach(row -> read.add(row.reference()));
    long upTo = piece.upTo();
    piece = db.get(tx -> tx.changes().since(db.here(), TestStore.ALL, upTo, 2));
    assertFalse(piece.more());
    piece.rows().forEach(row -> read.add(row.reference()));
    assertEquals(all, read.stream().sorted().toList());
    db.run(tx -> tx.changes().beginAnew(db.here(), "r1"));
    assertEquals(all, references(read(panel, "manager", mark)));
  }
}
