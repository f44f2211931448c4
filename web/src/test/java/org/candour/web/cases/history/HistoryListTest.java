package org.candour.web.cases.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.EntryFlag;
import org.candour.engine.text.FormattedEntry;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A line of a case's history")
class HistoryListTest {
  private static final CaseView VIEW = CasePageFixture.rapidReview().advance().view();
  private static final HistoryPage PAGE = HistoryPage.of(VIEW, 1);
  private static final HistoryItem NEWEST =
      with(PAGE.events().get(0), "sentences", List.of("The first detail.", "The second detail."));

  @Test
  void leaves_the_details_to_the_page_of_its_entry() {
    Elements line = lines(NEWEST);

    assertThat(line.text())
        .contains(NEWEST.formatted().when(), NEWEST.formatted().title(), NEWEST.formatted().by())
        .doesNotContain("detail.", NEWEST.formatted().policy());
    assertThat(line.select("a").attr("href")).endsWith("/history/" + NEWEST.sequence());
    assertThat(HistoryPageFixture.newestEntry(VIEW)).contains(NEWEST.formatted().policy());
  }

  @Test
  void gives_the_first_detail_if_another_entry_has_the_same_title() {
    assertThat(lines(NEWEST, NEWEST).text())
        .contains("The first detail.")
        .doesNotContain("The second detail.");
  }

  @Test
  void shows_every_warning() {
    List<EntryFlag> flags =
        List.of(
            new EntryFlag(EntryFlag.Kind.BREACH, Optional.empty(), "It was not quorate."),
            new EntryFlag(EntryFlag.Kind.LATE, Optional.empty(), "It was due in May."));

    assertThat(lines(with(with(NEWEST, "flags", flags), "later", List.of("Withdrawn."))).text())
        .contains(
            "Departed from procedure It was not quorate.",
            "Late It was due in May.",
            "Corrected later");
  }

  @Test
  void has_no_tag_that_is_repeated_or_means_nothing_alone() {
    EntryFlag note = new EntryFlag(EntryFlag.Kind.NOTE, Optional.empty(), "No quorum is set.");
    EntryFlag outside = new EntryFlag(EntryFlag.Kind.OUTSIDE, Optional.empty(), "");

    assertThat(lines(with(NEWEST, "flags", List.of(note, note, outside, outside))).text())
        .containsOnlyOnce(FormattedEntry.flagLabel(outside.kind()))
        .doesNotContain("Note");
  }

  private static HistoryItem with(HistoryItem item, String component, Object value) {
    return new HistoryItem(RecordCopy.with(item.formatted(), component, value), item.links());
  }

  private static Elements lines(HistoryItem... items) {
    HistoryPage page = RecordCopy.with(PAGE, "events", List.of(items));
    return Jsoup.parse(TestPageRenderer.page("cases/history.vm", Page.plain("History"), page))
        .select(".cd-entries > li");
  }
}
