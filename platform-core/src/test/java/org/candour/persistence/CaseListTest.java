package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseRowFixture;
import org.candour.application.common.store.PageOfCases;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The list of cases")
class CaseListTest {

  @Test
  void shows_25_a_page_the_newest_first_and_how_many_there_are(TestStore db) {
    List<String> opened = new ArrayList<>();
    for (int i = 0; i < 27; i++) {
      opened.add(db.openCase(db.here()));
    }
    Collections.reverse(opened);
    PageOfCases first =
        db.get(tx -> tx.cases().list(db.here(), TestStore.ALL, CaseFilter.all(), 1));
    PageOfCases second =
        db.get(tx -> tx.cases().list(db.here(), TestStore.ALL, CaseFilter.all(), 2));
    assertEquals(opened.subList(0, 25), first.rows().stream().map(CaseRow::id).toList());
    assertEquals(opened.subList(25, 27), second.rows().stream().map(CaseRow::id).toList());
    assertEquals(27, first.total());
  }

  @Test
  void finds_by_status_kind_and_the_start_of_the_reference(TestStore db) {
    String id = db.openCase(db.here());
    CaseRow closed =
        CaseRowFixture.of(
            id,
            "R-1",
            TestStore.NOW,
            "other",
            "closed",
            Optional.empty(),
            TestStore.NOW,
            tag(),
            "one");
    db.run(tx -> tx.cases().update(db.here(), closed, TestStore.NO_ROWS));
    db.openCase(db.here());
    assertEquals(List.of(closed), found(db, CaseFilter.status("closed")));
    assertEquals(List.of(closed), found(db, of("other", "R-1")));
    assertEquals(
        2, found(db, new CaseFilter(List.of(), Optional.empty(), Optional.of("R-"))).size());
  }

  @Test
  void treats_search_text_literally(TestStore db) {
    db.openCase(db.here());
    for (String start : List.of("%", "R_1", "\\", "' or '1'='1")) {
      assertEquals(
          List.of(), found(db, new CaseFilter(List.of(), Optional.empty(), Optional.of(start))));
    }

    CaseFilter letter = new CaseFilter(List.of(), Optional.empty(), Optional.of("é"));
    assertEquals(
        new PageOfCases(List.of(), 1, 0),
        db.get(tx -> tx.cases().list(db.here(), TestStore.ALL, letter, 1)));
    assertEquals(List.of(), found(db, of("é", "R-")));
    assertEquals(List.of(), found(db, CaseFilter.status("é")));
  }

  @Test
  void finds_nothing_for_a_malformed_reference(TestStore db) {
    String id = db.openCase(db.here());
    String reference = db.get(tx -> tx.cases().byId(db.here(), id)).orElseThrow().reference();
    for (String asked : List.of("é", "R-1é", "\uD83D\uDCA5", reference + " ", "")) {
      assertEquals(Optional.empty(), db.get(tx -> tx.cases().byReference(db.here(), asked)), asked);
      assertEquals(Optional.empty(), db.get(tx -> tx.cases().byId(db.here(), asked)), asked);
      assertEquals(List.of(), db.get(tx -> tx.cases().atMeeting(db.here(), asked, asked)), asked);
    }
  }

  @Test
  void finds_no_meeting_for_an_invalid_id(TestStore db) {
    for (String asked : List.of("é", "\uD83D\uDCA5")) {
      assertEquals(
          Optional.empty(), db.get(tx -> tx.meetings().find(db.here(), asked, asked)), asked);
      assertEquals(List.of(), db.get(tx -> tx.meetings().items(db.here(), asked, asked)), asked);
      assertEquals(List.of(), db.get(tx -> tx.meetings().ofCase(db.here(), asked)), asked);
    }
  }

  private static CaseFilter of(String kind, String start) {
    return new CaseFilter(List.of(), Optional.of(kind), Optional.of(start));
  }

  private static List<CaseRow> found(TestStore db, CaseFilter filter) {
    return db.get(tx -> tx.cases().list(db.here(), TestStore.ALL, filter, 1)).rows();
  }

  private static ByteString tag() {
    return ByteString.utf8("another");
  }
}
