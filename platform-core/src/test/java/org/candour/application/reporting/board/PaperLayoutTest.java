package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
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
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The layout of a board paper")
class PaperLayoutTest {
  private static final LocalDate DAY = LocalDate.of(2027, 4, 1);

  private static List<Passage> passages(int items) {
    LateList late =
        new LateList(
            DAY,
            Optional.empty(),
            IntStream.rangeClosed(1, items).mapToObj(PaperLayoutTest::restricted).toList());
    return new PaperLayout(PaperDrafter.lateBlocks(late, item -> List.of()))
        .passages(PaperLayout.LAST_12_MONTHS, List.of());
  }

  private static LateItem restricted(int number) {
    String reference = "AL-" + number;
    return new LateItem(
        LateItem.Kind.REVIEW,
        "review-1",
        "",
        reference,
        reference,
        "",
        Set.of(),
        Optional.of(DueDates.of(DAY.minusDays(number))),
        LateItem.Standing.OVERDUE,
        "Overdue",
        "",
        Optional.empty());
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
      assertThat(text)
          .containsSubsequence("200 reviews are overdue.", "AL-200 ", "AL-1 31 Mar 2027 Overdue");
      assertThat(text.lines().filter(line -> line.contains("First due")))
          .hasSize(pdf.getNumberOfPages());
    }
  }
}
