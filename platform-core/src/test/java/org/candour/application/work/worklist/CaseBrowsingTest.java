package org.candour.application.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.lists.ListRows;
import org.candour.persistence.BulkCaseInserter;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Browsing the case list")
class CaseBrowsingTest {
  @Test
  void needs_no_count_for_a_member_whose_cases_fit_one_page(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    DecidedCase.referred(at);

    List<String> sent =
        StatementRecorder.during(() -> assertThat(page(at, "nurse", 1).total()).isEqualTo(1));

    assertThat(sent).noneMatch(sql -> sql.contains("count(*)"));
  }

  @Test
  void counts_three_pages_ahead(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    BulkCaseInserter.openCases(db, 0, 250); // half are the panel's

    assertThat(page(at, "nurse", 1))
        .extracting(ListRows.Page::total, ListRows.Page::more)
        .containsExactly(100L, true);
    assertThat(page(at, "nurse", 2))
        .extracting(ListRows.Page::total, ListRows.Page::more)
        .containsExactly(125L, false);
    assertThat(page(at, "manager", 1))
        .extracting(ListRows.Page::total, ListRows.Page::more)
        .containsExactly(100L, true);
    assertThat(page(at, "manager", 7))
        .extracting(ListRows.Page::total, ListRows.Page::more)
        .containsExactly(250L, false);
  }

  private static ListRows.Page<ListRows.CaseRow> page(PanelFixture at, String person, int number) {
    return at.casework().lists().browse(at.user(person), number).orElseThrow().cases();
  }
}
