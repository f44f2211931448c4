package org.candour.application.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.PanelFixture;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows.CaseRow;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.persistence.BulkCaseInserter;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The order of the case list")
class CaseOrderTest {
  private static List<CaseRow> bothPages(
      ListService lists, TenantUser user, CaseListFilter filter, CaseOrder order) {
    return Stream.of(1, 2)
        .flatMap(page -> lists.cases(user, filter, order, page).rows().stream())
        .toList();
  }

  @Test
  void holds_across_pages_and_lists_each_case_once(TestStore db) {
    RequestedReturnsFixture at = RequestedReturnsFixture.referred(db);
    ListService lists = at.casework().lists();
    TenantUser ann = db.user("ann");
    BulkCaseInserter.openCases(db, 0, 30);
    CaseListFilter all = CaseListFilter.NONE;

    assertThat(bothPages(lists, ann, all, CaseOrder.REFERENCE))
        .extracting(CaseRow::reference)
        .hasSize(31)
        .doesNotHaveDuplicates()
        .isSorted();
    assertThat(bothPages(lists, ann, all, CaseOrder.REFERRED_EARLIEST))
        .hasSize(31)
        .isSortedAccordingTo(Comparator.comparing(row -> row.received().start()));
    assertThat(bothPages(lists, ann, all, CaseOrder.REFERRED_LATEST))
        .hasSize(31)
        .isSortedAccordingTo(
            Comparator.comparing(row -> row.received().start(), Comparator.reverseOrder()));
    assertThat(
            bothPages(
                lists,
                ann,
                new CaseListFilter("concluded", ReviewFilter.NONE),
                CaseOrder.REFERENCE))
        .isEmpty();
  }

  @Test
  void follows_the_due_dates_that_each_reader_is_shown_and_adds_no_case(TestStore db) {
    new PanelFixture(db, TestStore.NOW).holds("inspector", "police");
    RequestedReturnsFixture at = RequestedReturnsFixture.referred(db);
    ListService lists = at.casework().lists();
    BulkCaseInserter.openCases(db, 0, 30);
    for (String party :
        lists
            .queries()
            .read(db.user("inspector"), request -> new WorkListQueries(request).to().parties())
            .orElseThrow()) {
      db.update(
          "insert ignore into case_party (partnership, case_id, party) select partnership, id, ? from review_case where partnership = ? and id like '01BULK%'",
          party, db.here().value());
    }
    // The unit's dates are not in the order of adding. The inspector is not shown the added
    // cases' dates, so those dates must not affect the order either.
    db.update(
        "update due set owes = 'agency:police', due_at = due_at + interval 1 day where partnership = ? and subject like '01BULK%'",
        db.here().value());
    db.update(
        "update review_case set next_due_at = opened_at + interval (100 - right(id, 2) * 7 % 30) day where partnership = ? and id like '01BULK%'",
        db.here().value());

    for (String name : List.of("ann", "inspector")) {
      List<CaseRow> sorted =
          bothPages(lists, db.user(name), CaseListFilter.NONE, CaseOrder.NEXT_DUE);
      assertThat(sorted)
          .as(name)
          .containsExactlyInAnyOrderElementsOf(
              bothPages(lists, db.user(name), CaseListFilter.NONE, CaseOrder.ADDED))
          .isSortedAccordingTo(Comparator.comparing(row -> row.listedDue().orElse(Instant.MAX)));
      assertThat(sorted).as(name).hasSize(31);
      assertThat(sorted.get(0).listedDue()).as(name).isPresent();
    }
  }
}
