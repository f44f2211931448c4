package org.candour.web.cases.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.NoteEvent;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A long history")
class HistoryPagingTest {
  private static final CaseView VIEW = withNotes();

  @Test
  void lists_every_entry_once_over_its_pages_newest_first() {
    Document first = page(1);
    Document last = page(2);
    List<String> lines = new ArrayList<>(lines(first));
    lines.addAll(lines(last));

    assertThat(lines(first)).hasSize(200);
    assertThat(lines)
        .isEqualTo(
            VIEW.history().stream()
                .map(entry -> -entry.sequence())
                .sorted()
                .map(negated -> "entry-" + -negated)
                .toList());
    assertThat(first.select("a[rel=next]").attr("href")).endsWith("/history?page=2");
    assertThat(last.select("a[rel=next]")).isEmpty();
  }

  @Test
  void shows_the_nearest_page_to_one_that_it_lacks() {
    assertThat(lines(page(0))).isEqualTo(lines(page(1)));
    assertThat(lines(page(Integer.MAX_VALUE))).isEqualTo(lines(page(2)));
  }

  @Test
  void is_linked_from_an_entry_at_the_page_that_lists_it() {
    long lastOnFirst = VIEW.history().size() - 199L;

    assertThat(linkFrom(lastOnFirst)).endsWith("/history#entry-" + lastOnFirst);
    assertThat(linkFrom(lastOnFirst - 1)).endsWith("/history?page=2#entry-" + (lastOnFirst - 1));
  }

  private static CaseView withNotes() {
    CasePageFixture fixture = CasePageFixture.rapidReview();
    for (int note = 0; note < 205; note++) {
      fixture =
          fixture.unchecked(
              new NoteEvent.CaseNoteAdded(
                  Map.of(NoteEvent.CaseNoteAdded.TEXT, new Value.Text("Rang."))));
    }
    return fixture.view();
  }

  private static Document page(int number) {
    return Jsoup.parse(
        TestPageRenderer.page(
            "cases/history.vm", Page.plain("History"), HistoryPage.of(VIEW, number)));
  }

  private static List<String> lines(Document page) {
    return page.select(".cd-entries > li").eachAttr("id");
  }

  private static String linkFrom(long sequence) {
    Object entry = EntryController.EntryPage.of(VIEW, sequence).orElseThrow();
    return Jsoup.parse(TestPageRenderer.page("cases/entry.vm", Page.plain("Entry"), entry))
        .select("a:contains(See this in the history)")
        .attr("href");
  }
}
