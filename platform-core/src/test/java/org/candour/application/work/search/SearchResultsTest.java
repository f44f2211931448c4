package org.candour.application.work.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.SearchScenario;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A search")
class SearchResultsTest {
  private static SearchResults search(SearchScenario at, TenantUser user, String text, int page) {
    return at.casework().lists().search(user, text, page);
  }

  private static List<String> references(SearchResults results) {
    return results.cases().rows().stream().map(ListRows.CaseRow::reference).toList();
  }

  @Test
  @Tag("long")
  void reaches_every_case_page_by_page_with_the_true_total(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    List<String> referred = new ArrayList<>();
    for (int i = 0; i < 26; i++) {
      referred.add(at.refer("Kit Hawthorn", "A fall."));
      referred.add(at.refer("Jo Li", "A neighbour of the Hawthorn family."));
    }
    List<String> found = new ArrayList<>();
    for (int page = 1; page <= 3; page++) {
      SearchResults results = search(at, at.manager(), "hawthorn", page);
      assertThat(results.cases().total()).isEqualTo(52);
      assertThat(results.cases().more()).isFalse();
      found.addAll(references(results));
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(referred);
    Facts same = new Facts(Map.of("name", new Value.Text("Kit Hawthorn")));
    assertThat(at.casework().lists().referredBefore(at.manager(), same)).hasSize(26);
  }

  @Test
  void finds_minutes_only_for_those_who_may_read_them(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    TenantUser member = at.panel().user("nurse");
    at.minute(at.reference(), "The neighbour, Mrs Quill, is thought to drink.");
    assertThat(references(search(at, at.manager(), "quill", 1))).containsExactly(at.reference());
    assertThat(search(at, member, "quill", 1).cases().total()).as("a draft").isZero();

    at.confirmMinutes();

    ListRows.CaseRow row = search(at, member, "quill", 1).cases().rows().get(0);
    assertThat(row.found().orElseThrow().source()).isEqualTo(ListRows.Found.Source.MINUTES);
    for (TenantUser outsider :
        List.of(at.panel().user("officer"), at.conflictedColleague(at.reference()))) {
      SearchResults results = search(at, outsider, "quill", 1);
      assertThat(results.cases().total() + results.meetings().total()).isZero();
    }
  }

  @Test
  void finds_a_meeting_by_its_general_notes_or_a_file_name(TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    at.minute(SearchScenario.OTHER_BUSINESS, "Mr Quill complained.");
    at.attach(at.atMeeting(), "letter.from.thorne.txt", "Written by Mr Inkwell.");

    assertThat(search(at, at.manager(), "quill", 1).meetings().rows())
        .extracting(SearchResults.MeetingMatch::inMinutes)
        .containsExactly(true);
    assertThat(search(at, at.manager(), "thorne", 1).meetings().rows())
        .extracting(SearchResults.MeetingMatch::inMinutes)
        .containsExactly(false);
    assertThat(search(at, at.conflictedColleague(at.reference()), "thorne", 1).meetings().total())
        .isZero();
    SearchResults insideFile = search(at, at.manager(), "inkwell", 1);
    assertThat(insideFile.meetings().total()).isZero();
    assertThat(insideFile.notSearched()).anyMatch(line -> line.contains("pictures, scans"));
  }

  @Test
  void finds_a_private_note_for_its_author_alone(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    at.note("nurse", at.reference(), "Ring Mrs Quill.");

    assertThat(references(search(at, at.panel().user("nurse"), "quill", 1)))
        .containsExactly(at.reference());
    assertThat(search(at, at.manager(), "quill", 1).cases().total()).isZero();
  }

  @Test
  @Tag("long")
  void of_ones_own_tasks_is_not_cut_short(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Optional<LocalDate> due = Optional.of(LocalDate.of(2026, 2, 2));
    for (int i = 0; i < 101; i++) {
      at.casework().notes().save(at.manager(), at.reference(), "t" + i, "Ring.", due, false);
    }
    assertThat(at.casework().notes().tasks(at.manager())).hasSize(101);
  }

  @Test
  void is_logged_on_each_case_found_without_its_words(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    String found = at.refer("Jo Li", "Seen by Mrs Quill.");

    search(at, at.manager(), "quill", 1);

    assertThat(at.accessLog(found))
        .extracting(ListRows.AccessLogRow::kind)
        .contains(ReadKind.SEARCH);
    assertThat(at.accessLog(found).toString()).doesNotContainIgnoringCase("quill");
    assertThat(at.accessLog(at.reference()))
        .extracting(ListRows.AccessLogRow::kind)
        .doesNotContain(ReadKind.SEARCH);
  }
}
