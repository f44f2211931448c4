package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.work.search.SearchResults;
import org.candour.application.work.worklist.CaseListFilter;
import org.candour.application.work.worklist.CaseOrder;
import org.candour.domain.time.AtInstant;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The list of cases")
class CaseListPageTest {
  private static final Instant NOW = Instant.parse("2026-01-14T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "-48, true, Overdue 12 Jan, Overdue",
    "-48, false, Past target 12 Jan, Past target",
    "2, false, Due today, Due today",
    "72, false, Due 17 Jan, ''"
  })
  void tags_a_due_date_as_the_home_page_does(int hours, boolean overdue, String cell, String tag) {
    Optional<Instant> due = Optional.of(NOW.plus(Duration.ofHours(hours)));
    ListRows.CaseRow row =
        new ListRows.CaseRow(
            "T-1",
            "Case T-1",
            "rapid",
            "Rapid review",
            "open",
            false,
            new AtInstant(NOW),
            due,
            due.filter(at -> overdue),
            "",
            "",
            List.of(),
            Optional.empty());
    SearchResults results =
        new SearchResults(page(List.of(row)), page(List.of()), page(List.of()), List.of());

    String html =
        TestPageRenderer.page(
            "cases/cases.vm",
            Page.plain("Cases"),
            CaseListPage.of(
                results,
                CasePageFixture.any().caller(),
                "",
                CaseListFilter.NONE,
                CaseOrder.ADDED,
                NOW));

    Element shown = Jsoup.parse(html).expectFirst("tbody td:last-child");
    assertThat(String.join(" ", shown.children().eachText())).isEqualTo(cell);
    assertThat(shown.select(".govuk-tag").text()).isEqualTo(tag);
  }

  @Test
  void keeps_the_order_and_the_filter_on_the_next_page() {
    SearchResults results = SearchResults.listing(new ListRows.Page<>(List.of(), 1, 20, 45));
    CaseListPage view =
        CaseListPage.of(
            results,
            CasePageFixture.any().caller(),
            "",
            new CaseListFilter("open", ReviewFilter.NONE),
            CaseOrder.of("next-due"),
            NOW);

    Document page = Jsoup.parse(TestPageRenderer.page("cases/cases.vm", Page.plain("Cases"), view));

    assertThat(view.pager().next()).endsWith("/cases?status=open&sort=next-due&page=2");
    assertThat(
            page.select(".cd-filters form[method=get] details[open] select[name=sort] [selected]")
                .text())
        .isEqualTo("Next due");
    assertThat(page.select(".cd-filters form[method=post] input[name=text]")).hasSize(1);
  }

  private static <T> ListRows.Page<T> page(List<T> rows) {
    return new ListRows.Page<>(rows, 1, 20, rows.size(), false);
  }
}
