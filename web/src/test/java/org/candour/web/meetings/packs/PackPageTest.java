package org.candour.web.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackFailure;
import org.candour.application.meetings.packs.PackListView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.meetings.packs.PackView.Part;
import org.candour.application.meetings.packs.PackView.Progress;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Remark;
import org.candour.document.write.pdf.TableLayout;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a pack")
class PackPageTest {
  private static final Instant MADE = Instant.parse("2026-01-14T09:15:00Z");
  private static final CaseView CASE = CasePageFixture.any().view();
  private static final PackTarget OF = new PackTarget.OfReview(CASE.reference(), "review-1");

  private static String page(int pages, Optional<Progress> file, Part... parts) {
    return page(pages, file, PackView.Changes.NONE, parts);
  }

  private static String page(
      int pages, Optional<Progress> file, PackView.Changes changes, Part... parts) {
    PackCover cover =
        new PackCover(
            "Pack for <b>",
            "OFFICIAL-SENSITIVE",
            "Page",
            "Panel",
            "",
            List.of(new Passage.Words("Read the pack on paper.")),
            List.of(
                new Passage.Words("Robin <u>"),
                Passage.Table.of(
                    "Agenda",
                    List.of(TableLayout.Column.left("Paper", 100)),
                    List.of(TableLayout.Row.of(TableLayout.Cell.of("Returns").linkedTo(0))))));
    PackView view =
        new PackView(
            CASE.caller(),
            OF,
            Optional.of(CASE),
            Optional.empty(),
            1,
            2,
            MADE,
            cover,
            pages,
            List.of(parts),
            file,
            changes);
    PackPageLayout layout =
        PackPageLayout.of(view.caller(), OF, view.inCase(), view.atMeeting(), "The pack");
    return TestPageRenderer.page(
        "packs/pack.vm", layout.page(), PackPage.of(view, layout, true, false));
  }

  private static Part part(Place place, boolean shown, Passage... passages) {
    return new Part(
        shown ? "c1/3" : "",
        place,
        shown,
        false,
        shown ? CASE.reference() : "",
        "",
        shown ? "Police" : "",
        "",
        List.of(new Passage.Words("See page 9.")),
        List.of(passages),
        "",
        List.of(),
        Optional.empty(),
        shown ? "Ask <i> why." : "");
  }

  @Test
  void says_what_has_been_taken_off_or_replaced() {
    PackView.Changes changes =
        new PackView.Changes(
            List.of("Item 2 (<s>) has been taken off."),
            Map.of(),
            Map.of("c1/3", "It has been replaced by <s>.txt."));

    String page =
        page(
            3, Optional.empty(), changes, part(new Place(3, 1, List.of(), Optional.empty()), true));

    assertThat(page)
        .containsSubsequence(
            "Item 2 (&lt;s&gt;) has been taken off.",
            "Robin",
            "id=\"part-1\"",
            "replaced by &lt;s&gt;.txt");
  }

  @Test
  void opens_with_the_agenda_and_says_how_a_printed_file_differs() {
    Place simplified =
        new Place(3, 1, List.of(), Optional.empty(), Set.of(Remark.SIMPLIFIED), List.of());

    String page = page(3, Optional.empty(), part(simplified, true));

    assertThat(page)
        .containsSubsequence(
            "Robin &lt;u&gt;", "href=\"#part-1\"", "id=\"part-1\"", "The layout is simplified");
  }

  @Test
  void shows_each_paper_whole_and_without_page_numbers() {
    Passage.Table table =
        new Passage.Table(
            "By day", List.of("Day", "What"), List.of(List.of("1", "a"), List.of("2", "b")));
    String page =
        page(
            7,
            Optional.of(new Progress(State.MADE, 2, 2, 100, Optional.empty())),
            part(
                new Place(3, 3, List.of(3, 4, 4, 5), Optional.empty()),
                true,
                new Passage.Answer("Known?", "Yes <b>"),
                new Passage.Answer("Since?", "March"),
                table),
            part(new Place(6, 2, List.of(), Optional.empty()), false));
    assertThat(Jsoup.parse(page).select("main").text())
        .doesNotContainPattern("[Pp]ages? \\d")
        .doesNotContain("on paper");
    assertThat(Jsoup.parse(page).select("#part-1 table"))
        .singleElement()
        .satisfies(
            whole -> assertThat(whole.select("td").eachText()).containsExactly("1", "a", "2", "b"));
    assertTrue(page.contains("Paper not available"), page);
    assertTrue(page.contains("Download the PDF, 7 pages"), page);
    assertTrue(page.contains("See Late papers 1"), page);
    assertTrue(page.contains("Ask &lt;i&gt; why."), page);
    assertFalse(page.contains("<b>"), page);
  }

  @Test
  void folds_each_paper_except_a_summary_and_a_paper_with_a_note() {
    Part noted = part(new Place(3, 1, List.of(), Optional.empty()), true);
    Part plain = RecordCopy.with(noted, "note", "");
    Part summary = RecordCopy.with(plain, "key", "c1/summary/review-1");

    assertThat(Jsoup.parse(page(5, Optional.empty(), summary, plain, noted)).select("li > details"))
        .extracting(paper -> paper.hasAttr("open"))
        .containsExactly(true, false, true);
    assertThat(Jsoup.parse(page(3, Optional.empty(), plain)).select("details[open] > #part-1"))
        .hasSize(1);
  }

  @Test
  void unfolds_a_file_that_the_pdf_leaves_out_or_changes() {
    Place whole = new Place(3, 1, List.of(), Optional.empty());
    Place leftOut = new Place(4, 1, List.of(), Optional.of(UnprintableReason.DAMAGED));
    Place simplified =
        new Place(4, 1, List.of(), Optional.empty(), Set.of(Remark.SIMPLIFIED), List.of());
    Part[] parts =
        Stream.of(whole, leftOut, simplified)
            .map(place -> RecordCopy.with(part(place, true), "note", ""))
            .toArray(Part[]::new);

    assertThat(Jsoup.parse(page(5, Optional.empty(), parts)).select("li > details"))
        .extracting(paper -> paper.hasAttr("open"))
        .containsExactly(false, true, true);
  }

  @Test
  void shows_progress_while_it_is_generated() {
    assertThat(page(0, waiting(0))).contains("The pack is waiting to start.");
    assertThat(page(0, waiting(25)))
        .contains("The pack is being created: 25% done.", "value=\"25\"")
        .contains("/packs/1?progress=true\">Check progress");
    Progress failed = new Progress(State.FAILED, 0, 0, 0, Optional.of(PackFailure.STORAGE));
    assertThat(page(0, Optional.of(failed)))
        .contains(PackFailure.STORAGE.message(), "Try again")
        .doesNotContain("<progress");
    assertThat(page(3, Optional.of(failed)))
        .contains(PackFailure.STORAGE.message(), "Create the PDF");
    assertTrue(page(3, Optional.empty()).contains("Create the PDF, 3 pages"));
  }

  @Test
  void is_listed_and_can_be_updated_by_users_who_make_packs() {
    PackListView view =
        new PackListView(
            CASE.caller(),
            OF,
            Optional.of(CASE),
            Optional.empty(),
            "Rapid review",
            List.of(new PackListView.Line(1, MADE, "Ann <b>", 12, 3, Optional.empty())),
            2,
            true,
            List.of("T-7"));
    PackPageLayout layout =
        PackPageLayout.of(view.caller(), OF, view.inCase(), view.atMeeting(), "Packs");

    String page =
        TestPageRenderer.page(
            "packs/packs.vm", layout.page(), PacksPage.of(view, layout, Optional.empty()));
    assertTrue(page.contains("12 pages. Created 14 January 2026"), page);
    assertTrue(page.contains("Update the pack"), page);
    assertTrue(page.contains("/cases/T-7/access#protections"), page);
    assertFalse(page.contains("<b>"), page);
  }

  @Test
  void leaves_the_parts_out_of_the_progress_page() {
    Part part =
        part(new Place(3, 1, List.of(3), Optional.empty()), true, new Passage.Words("A fall."));

    assertThat(page(3, waiting(40), part))
        .contains("The PDF is being created: 40% done.", "Read the pack online")
        .doesNotContain("A fall.");
  }

  @Test
  void shows_a_line_break_from_word() {
    Part part =
        part(new Place(3, 1, List.of(3), Optional.empty()), true, new Passage.Words("at\013home"));

    assertThat(page(3, Optional.empty(), part)).contains("at\nhome");
  }

  private static Optional<Progress> waiting(int percent) {
    return Optional.of(new Progress(State.WAITS, 0, 4, percent, Optional.empty()));
  }
}
