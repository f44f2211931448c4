package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.persistence.sql.Sql;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sampled")
@OnDatabase
@DisplayName("The deadline projection")
class DueDatesTest {
  private static final int MANY_CASES = Boolean.getBoolean("candour.test.whole") ? 20_000 : 2_000;
  private static final Instant NOW = TestStore.NOW;

  @Test
  void becomes_exactly_what_it_is_replaced_with(TestStore db) {
    String id = db.openCase(db.here());
    List<DueRow> three = List.of(due("a", 1), due("b", 2), due("c", 3));
    replace(db, id, three);
    assertEquals(three, of(db, id));
    replace(db, id, List.of(due("c", 3), due("d", 4)));
    assertEquals(List.of(due("c", 3), due("d", 4)), of(db, id));
    List<DueRow> more = List.of(due("c", 3), due("d", 4), due("e", 5), due("f", 6), due("g", 7));
    replace(db, id, more);
    assertEquals(more, of(db, id));
    replace(db, id, List.of());
    assertEquals(List.of(), of(db, id));
  }

  @Test
  void writes_nothing_when_nothing_changed(TestStore db) {
    String id = db.openCase(db.here());
    List<DueRow> two = List.of(due("a", 1), due("b", 2));
    replace(db, id, two);
    List<String> sent = StatementRecorder.during(() -> replace(db, id, two));
    assertEquals(1, sent.size(), "only the question what there is: " + sent);
  }

  @Test
  void is_overdue_from_the_instant_it_names(TestStore db) {
    replace(db, db.openCase(db.here()), List.of(due("a", 0), due("b", 1)));
    List<String> rules =
        db
            .get(
                tx ->
                    tx.dueDates()
                        .next(db.here(), TestStore.ALL, DueFilter.overdueAt(NOW), 0, DueItem.PAGE))
            .stream()
            .map(item -> item.row().rule())
            .toList();
    assertEquals(List.of("a"), rules);
  }

  @Test
  void is_listed_across_cases_page_after_page_each_row_once(TestStore db) {
    List<String> references = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      String id = db.openCase(db.here());
      // many rows share a timestamp, so the cursor needs more than the time
      replace(db, id, List.of(due("a", i / 10), due("b", 9)));
      references.add(db.get(tx -> tx.cases().byId(db.here(), id)).orElseThrow().reference());
    }
    List<DueItem> all = new ArrayList<>();
    for (int page = 1; page <= 3; page++) {
      int number = page;
      all.addAll(
          db.get(
              tx ->
                  tx.dueDates()
                      .next(
                          db.here(),
                          TestStore.ALL,
                          DueFilter.all(),
                          (number - 1L) * DueItem.PAGE,
                          DueItem.PAGE)));
    }
    assertEquals(60, all.stream().distinct().count());
    assertEquals(
        references,
        all.subList(0, 30).stream().map(item -> item.caseReference().orElseThrow()).toList());
    long count = db.get(tx -> tx.dueDates().count(db.here(), TestStore.ALL, DueFilter.all()));
    assertEquals(60, count);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 150, 151})
  void gives_the_earliest_rows_of_several_owners_whether_or_not_all_fit(int each, TestStore db) {
    List<DueRow> rows = new ArrayList<>();
    for (int i = 0; i < each; i++) {
      rows.add(owed("lead", 3 * i));
      rows.add(owed("chair", 3 * i + 1));
      rows.add(owed("clerk", 3 * i + 2));
    }
    replace(db, db.openCase(db.here()), rows);
    DueFilter filter = DueFilter.all().owedBy(Set.of("lead", "chair"));
    List<DueRow> theirs =
        rows.stream().filter(row -> !row.responsibleParty().equals("clerk")).toList();

    for (int skip : new int[] {0, 7}) {
      for (int maximum : new int[] {40, 60, 61}) {
        assertEquals(
            theirs.stream().skip(skip).limit(maximum).toList(),
            db
                .get(tx -> tx.dueDates().next(db.here(), TestStore.ALL, filter, skip, maximum))
                .stream()
                .map(DueItem::row)
                .toList());
      }
    }
  }

  @Test
  void is_empty_for_a_user_who_owes_nothing_and_after_its_last_page(TestStore db) {
    replace(db, db.openCase(db.here()), List.of(due("a", 0)));
    DueFilter nobody = DueFilter.all().owedBy(Set.of());
    assertEquals(
        List.of(),
        db.get(tx -> tx.dueDates().next(db.here(), TestStore.ALL, nobody, 0, DueItem.PAGE)));
    long count = db.get(tx -> tx.dueDates().count(db.here(), TestStore.ALL, nobody));
    assertEquals(0, count);

    assertEquals(
        List.of(),
        db.get(
            tx ->
                tx.dueDates()
                    .next(
                        db.here(),
                        TestStore.ALL,
                        DueFilter.all(),
                        (9 - 1L) * DueItem.PAGE,
                        DueItem.PAGE)));
  }

  private static DueRow owed(String owes, int hours) {
    Instant at = NOW.plus(Duration.ofHours(hours));
    return new DueRow(Optional.of("review"), "r", "scope", owes, 0, "1@" + at, at, "due");
  }

  /**
   * A page reads only the rows it shows, however many cases are open. Measured with the server's
   * own counters.
   */
  @Test
  void costs_as_much_with_many_more_open_cases_as_with_one_thousand(TestStore db) {
    DueFilter all = DueFilter.overdueAt(NOW.plus(Duration.ofDays(365)));
    DueFilter dueFilter = all.owedBy(Set.of("lead-6", "lead-8", "nobody"));
    BulkCaseInserter.openCases(db, 0, 1_000);
    long allAtOneThousand = rowsRead(db, TestStore.ALL, all);
    long mineAtOneThousand = rowsRead(db, TestStore.ALL, dueFilter);
    long membersAtOneThousand = rowsRead(db, MEMBER, all);
    long membersOwnAtOneThousand = rowsRead(db, MEMBER, dueFilter);
    long countedAtOneThousand = readToCount(db, all);
    long countedMineAtOneThousand = readToCount(db, dueFilter);
    BulkCaseInserter.openCases(db, 1_000, MANY_CASES);
    sameAs(allAtOneThousand, rowsRead(db, TestStore.ALL, all));
    sameAs(mineAtOneThousand, rowsRead(db, TestStore.ALL, dueFilter));
    sameAs(membersAtOneThousand, rowsRead(db, MEMBER, all));
    sameAs(membersOwnAtOneThousand, rowsRead(db, MEMBER, dueFilter));
    sameAs(countedAtOneThousand, readToCount(db, all));
    sameAs(countedMineAtOneThousand, readToCount(db, dueFilter));
  }

  /**
   * Measures the rows read for a work list's count, which is capped and reports only that there are
   * more.
   */
  private static long readToCount(TestStore db, DueFilter filter) {
    return db.get(
        tx -> {
          Sql sql = ((JpaTx) tx).sql();
          long before = handlerReads(sql);
          assertEquals(50, tx.dueDates().countUpTo(db.here(), TestStore.ALL, filter, 50));
          tx.cases().countUpTo(db.here(), TestStore.ALL, CaseFilter.status("open"), 50);
          return handlerReads(sql) - before;
        });
  }

  private static void sameAs(long atOneThousand, long atMany) {
    assertTrue(atOneThousand > 0);
    assertTrue(
        atMany <= atOneThousand * 1.2,
        atOneThousand + " rows read at 1,000 cases, " + atMany + " at " + MANY_CASES);
  }

  /**
   * The user sits on the panel that handles every second case, including all those owed by leads 6
   * and 8.
   */
  private static final AccessScope MEMBER =
      TestStore.of("body:panel@1", "agency:police", "person:sam");

  private static long rowsRead(TestStore db, AccessScope scope, DueFilter filter) {
    return db.get(
        tx -> {
          Sql sql = ((JpaTx) tx).sql();
          long before = handlerReads(sql);
          assertEquals(
              DueItem.PAGE, tx.dueDates().next(db.here(), scope, filter, 0, DueItem.PAGE).size());
          return handlerReads(sql) - before;
        });
  }

  static long handlerReads(Sql sql) {
    return sql
        .query("show session status like 'Handler_read%'", row -> row.getLong(2), List.of())
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  private static DueRow due(String rule, int hours) {
    return TestStore.due(rule, NOW.plus(Duration.ofHours(hours)));
  }

  private static void replace(TestStore db, String id, List<DueRow> rows) {
    db.run(tx -> tx.dueDates().replace(db.here(), id, rows));
  }

  private static List<DueRow> of(TestStore db, String id) {
    return db.get(tx -> tx.dueDates().of(db.here(), id));
  }

  @Test
  void keeps_a_timestamp_after_january_2038(TestStore db) {
    List<DueRow> rows = List.of(TestStore.due("a", Instant.parse("2051-07-14T09:15:00.123456Z")));
    String id = db.openCase(db.here());

    replace(db, id, rows);

    assertEquals(rows, of(db, id));
  }
}
