package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.candour.document.read.text.DocumentText;
import org.candour.document.write.pdf.Passage.Items.Item;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StructuredTextTest {
  private static final Passage LIST =
      new Passage.Items(
          List.of(
              new Item(
                  "3.",
                  "The hospital should:",
                  List.of(item("b)", "audit <b>"), item("", "train staff ".repeat(20)))),
              item("4.", "50 µg, 10⁹, CO₂ ✓ ✔ ✗ ☐ ☑ ☒"),
              item("9.", "Last")));

  private static Item item(String number, String text) {
    return new Item(number, text, List.of());
  }

  private static List<String> row(String word) {
    return IntStream.range(10, 50).mapToObj(column -> word + column).toList();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lists_wide_tables_and_long_cells_lose_nothing(boolean styled) throws IOException {
    List<String> words = IntStream.range(1000, 2000).mapToObj(i -> "word" + i).toList();
    GeneratedPaper plain =
        new GeneratedPaper(
            "Report",
            "OFFICIAL",
            FittedTables.in(
                List.of(
                    new Passage.Heading("Analysis"),
                    new Passage.Subheading("Health"),
                    LIST,
                    new Passage.Table("", List.of("Only", "row"), List.of()),
                    new Passage.Table("", row("Measure"), List.of(row("value"))),
                    new Passage.Table(
                        "",
                        List.of("", "Account"),
                        List.of(List.of("Police", String.join(" ", words)))))));
    GeneratedPaper paper = styled ? plain.styled(new ReportStyle("", "", Optional.empty())) : plain;
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    ByteArrayOutputStream docx = new ByteArrayOutputStream();

    new PdfPrinter().print(paper, pdf);
    new DocxWriter().write(paper, docx);

    try (PDDocument pages = Loader.loadPDF(pdf.toByteArray())) {
      assertThat(new PDFTextStripper().getText(pages))
          .contains(words)
          .contains(row("Measure"))
          .contains(row("value"))
          .contains("Only", "b)", "audit <b>", "50 µg, 10⁹, CO₂ ✓ ✔ ✗ ☐ ☑ ☒");
    }
    assertThat(PdfChecker.findings(pdf.toByteArray())).isEmpty();
    try (XWPFDocument word = new XWPFDocument(new ByteArrayInputStream(docx.toByteArray()))) {
      assertThat(word.getParagraphs())
          .filteredOn(paragraph -> "ListParagraph".equals(paragraph.getStyle()))
          .extracting(XWPFParagraph::getNumLevelText)
          .containsExactly("%1.", "%2)", "•", "%1.", "%1.");
      assertThat(word.getTables().get(word.getTables().size() - 1).getRow(1).isCantSplitRow())
          .isFalse();
    }
  }

  @Test
  void word_counts_on_only_where_the_typed_numbers_do() {
    WordLists lists = new WordLists();

    assertThat(lists.add((Passage.Items) LIST))
        .extracting(WordLists.Entry::numbering)
        .containsExactly(2, 3, 4, 2, 5);
    assertThat(lists.numberings())
        .extracting(WordLists.Numbering::start)
        .containsExactly(3, 2, 1, 9);
  }

  @Test
  void a_table_inside_a_table_keeps_its_columns() {
    DocumentText.Block inner =
        new DocumentText.Table(
            List.of(List.of(cell("Attended"), cell("Missed")), List.of(cell(""), cell("X"))));
    List<DocumentText.Block> blocks =
        List.of(
            new DocumentText.Table(
                List.of(
                    List.of(
                        cell("Visits"), new DocumentText.TableCell(List.of(inner), "", false)))));

    assertThat(SimplifiedLayout.of(new DocumentText(blocks, Set.of(), List.of(), blocks)))
        .containsExactly(
            new Passage.Table(
                "",
                List.of("", ""),
                List.of(List.of("Visits", "[Inner table 1 is printed below]"))),
            new Passage.Subheading("Inner table 1"),
            new Passage.Table(
                "", List.of("", ""), List.of(List.of("Attended", "Missed"), List.of("", "X"))));
  }

  private static DocumentText.TableCell cell(String text) {
    return new DocumentText.TableCell(
        List.of(new DocumentText.Paragraph(text, "", List.of())), "", false);
  }
}
