package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Standing;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The layout of a board paper")
class PaperLayoutTest {
  private static final LocalDate DAY = LocalDate.of(2027, 4, 1);

  private static List<Passage> passages(int items) {
    return layout(
            IntStream.rangeClosed(1, items)
                .mapToObj(
                    number ->
                        item(LateItem.Kind.REVIEW, "AL-" + number, task("Decide", number, true)))
                .toList())
        .passages(PaperLayout.LAST_12_MONTHS, List.of());
  }

  private static PaperLayout layout(List<LateItem> items) {
    return new PaperLayout(
        new LateBlocks(new LateList(DAY, Optional.empty(), items), item -> List.of()).all());
  }

  private static List<String> rows(PaperLayout layout) {
    return layout.late().stream()
        .flatMap(table -> table.groups().stream())
        .flatMap(group -> group.rows().stream())
        .map(row -> String.join(" ", row.cells()).strip())
        .toList();
  }

  private static LateItem item(LateItem.Kind kind, String reference, LateItem.Line... tasks) {
    return new LateItem(
        kind,
        "1",
        "Review",
        reference,
        reference,
        Standing.OVERDUE,
        List.of(tasks),
        "",
        "",
        Optional.empty(),
        "");
  }

  private static LateItem.Line task(String name, int daysLate, boolean ofReview) {
    Task.Due due = Task.Due.endOf(DAY.minusDays(daysLate));
    return new LateItem.Line(
        LateItem.Line.printed(
            "", name, "Police", Task.Timing.of(ofReview ? due.asLimitOfReview() : due)),
        Standing.OVERDUE,
        "Overdue");
  }

  @Test
  void dates_the_two_oldest_tasks_and_the_reviews_own_limit() {
    LateItem review =
        item(
            LateItem.Kind.REVIEW,
            "AL-1",
            task("Notify", 9, false),
            task("Ask", 8, false),
            task("Book", 7, false),
            task("Send", 6, true),
            task("Tell", 5, false));

    assertThat(rows(layout(List.of(review))))
        .containsExactly(
            "Notify Police 23 Mar 2027", "Ask Police 24 Mar 2027", "Send Police 26 Mar 2027");
  }

  @Test
  void gives_a_task_one_line_with_its_first_date_and_every_owner_who_missed_that() {
    LateItem.Line police = task("Return", 9, false);
    LateItem.Line health =
        new LateItem.Line(
            LateItem.Line.printed("", "Return", "Health", police.task().timing()),
            Standing.OVERDUE,
            "Overdue");
    LateItem review =
        item(
            LateItem.Kind.REVIEW,
            "AL-1",
            police,
            health,
            task("Book", 8, false),
            task("Decide", 7, false),
            task("Decide", 2, true));

    assertThat(rows(layout(List.of(review))))
        .containsExactly(
            "Return Police; Health 23 Mar 2027",
            "Book Police 24 Mar 2027",
            "Decide Police 25 Mar 2027\nWhole review: 30 Mar 2027");
  }

  @Test
  void gives_actions_that_the_reader_cannot_open_one_line_with_the_oldest_date() {
    List<LateItem> actions =
        Stream.of(3, 9)
            .map(
                days ->
                    item(LateItem.Kind.ACTION, "Past review", task("past reviews", days, false)))
            .toList();

    assertThat(rows(layout(actions)))
        .containsExactly("2 actions from past reviews Overdue 23 Mar 2027");
  }

  @Test
  void prints_every_cell_that_an_earlier_release_froze() {
    List<String> cells =
        List.of("Rapid", "AL-1", "Panel", "1 Mar 2026", "Delayed", "A trial.", "No");
    PaperBlock frozen =
        new PaperBlock(
            PaperBlock.Kind.LATE,
            "Reviews",
            List.of(new PaperBlock.Line(cells, List.of(), "")),
            "");

    assertThat(new PaperLayout(List.of(frozen)).passages("", List.of()).toString())
        .contains(cells.subList(0, 6));
  }

  @Test
  void prints_a_paper_that_was_sent_without_a_first_page_as_it_was() {
    PaperLayout sent = layout(List.of(item(LateItem.Kind.REVIEW, "AL-1", task("Decide", 9, true))));
    List<Passage> words = List.of(new Passage.Words("We are behind."));

    assertThat(
            sent.passages(
                "", List.of(new PaperLayout.Written("From the chair", "", words, List.of()))))
        .containsExactly(
            new Passage.Verdict("1 review is overdue.", ""),
            new Passage.Chapter("Late or waiting", true),
            sent.late().get(0),
            new Passage.Heading("From the chair"),
            new Passage.Panel("", "", words));
  }

  @Test
  void gives_times_in_whole_months_weeks_or_days() {
    assertThat(
            Stream.of(1, 13, 14, 58, 59, 151)
                .map(days -> SummaryLine.time(DAY.minusDays(days), DAY)))
        .containsExactly("1 day", "13 days", "2 weeks", "8 weeks", "2 months", "5 months");
  }

  @Test
  void words_an_organisations_actions_in_one_line() {
    LateItem.Line overdue = action(Standing.OVERDUE);
    LateItem.Line postponed = action(Standing.POSTPONED);
    LateItem.Line dropped = action(Standing.DROPPED);

    assertThat(
            Stream.of(
                    List.of(overdue, action(Standing.AWAITING_SIGN_OFF), dropped),
                    List.of(postponed),
                    List.of(dropped, dropped))
                .map(actions -> new OwnerActions("Other organisations", actions).line())
                .map(
                    line ->
                        line.when()
                            + ": "
                            + line.subject()
                            + " "
                            + line.position()
                            + " "
                            + line.detail()))
        .containsExactly(
            "Oldest due 1 Mar 2027: 2 actions owned by other organisations are overdue. Of these, 1 is reported as done and awaits sign-off. 1 more was closed without being completed.",
            "First due 1 Mar 2027: 1 action owned by other organisations is postponed, to 1 May 2027.",
            "First due 1 Mar 2027: 2 actions owned by other organisations were closed without being completed.");
    assertThat(new OwnerActions("Barnardo’s", List.of(overdue)).line())
        .extracting(SummaryLine::subject, SummaryLine::position)
        .containsExactly("1 action owned by Barnardo’s", "is overdue.");
  }

  private static LateItem.Line action(Standing standing) {
    LocalDate first = DAY.minusMonths(1);
    DueDates dates = new DueDates(first, first, DAY.plusMonths(1));
    return new LateItem.Line(
        LateItem.Line.printed("", "", "Police", Task.Timing.of(Task.Due.of(dates))), standing, "");
  }

  @Test
  void has_no_empty_part_when_nothing_is_late() {
    assertThat(passages(0)).containsExactly(new Passage.Verdict("Nothing is overdue.", ""));
  }

  @Test
  void covers_a_whole_year_on_the_first_of_april() {
    assertThat(ReportPeriod.yearTo(DAY).first()).isEqualTo("2026-04-02");
  }

  @Test
  @Tag("long")
  void never_cuts_the_list() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new PdfPrinter()
        .print(
            new GeneratedPaper("Board", "OFFICIAL", passages(200))
                .styled(ReportStyle.briefing("Aldermere", "Board")),
            file);
    try (PDDocument pdf = Loader.loadPDF(file.toByteArray())) {
      String text = new PDFTextStripper().getText(pdf);
      assertThat(text).containsSubsequence("200 reviews are overdue.", "AL-200", "31 Mar 2027");
      assertThat(text.lines().filter(line -> line.contains("First due")))
          .hasSize(pdf.getNumberOfPages());
    }
  }
}
