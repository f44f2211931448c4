package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.write.pdf.PrintedFile.attached;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.poi.hslf.usermodel.HSLFSlideShow;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.candour.document.read.text.SampleFiles;
import org.candour.document.read.text.TextExtractor;
import org.candour.document.read.visible.VisibleText;
import org.candour.document.write.convert.LibreOffice;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Booklet.Place;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Office files converted by the real LibreOffice. */
@Tag("installed")
class ConvertedDocumentTest {
  private static final Optional<OfficeConverter> CONVERTER =
      Optional.of(new OfficeConverter(LibreOffice.program(), Duration.ofMinutes(3)));

  @Test
  void a_word_file_is_printed_with_its_layout_and_without_what_it_hides() throws IOException {
    PrintedFile pack =
        PrintedFile.of(
            CONVERTER,
            attached(
                SampleFiles.docx(
                    "<w:p>"
                        + SampleFiles.run("", "Seen")
                        + SampleFiles.run("<w:vanish/>", SECRET)
                        + "<w:del w:id='1' w:author='A'><w:r><w:delText>"
                        + SECRET
                        + "</w:delText></w:r></w:del>"
                        + "<w:r><w:object><o:OLEObject xmlns:o='urn:schemas-microsoft-com:office:office' Type='Embed'/></w:object></w:r></w:p>")),
            attached(SampleFiles.wordReturn()));

    assertThat(pack.place().pages()).isEqualTo(1);
    assertThat(pack.text()).doesNotContain(SECRET);
    assertThat(pack.place().remarks())
        .containsExactlyInAnyOrder(Remark.TRACKED_CHANGES, Remark.EMBEDDED_FILES);
    assertThat(pack.place().notes()).contains(VisibleText.CONCEALED);
    assertThat(pack.places.get(1).remarks()).as("blacked out").contains(Remark.SIMPLIFIED);
  }

  @Test
  @Tag("long")
  void each_other_format_is_printed_with_its_layout_and_without_what_it_hides() throws Exception {
    byte[] doc = LibreOffice.save(SampleFiles.rtfReturn(), "rtf", "Rich Text Format", "doc");

    PrintedFile pack =
        PrintedFile.of(
            CONVERTER,
            attached(doc),
            attached(SampleFiles.odtReturn()),
            attached(SampleFiles.workbook(new XSSFWorkbook())),
            attached(SampleFiles.workbook(new HSSFWorkbook())),
            attached(SampleFiles.slides(new XMLSlideShow())),
            attached(SampleFiles.slides(new HSLFSlideShow())));

    assertThat(pack.places).allSatisfy(place -> assertThat(place.pages()).isEqualTo(1));
    assertThat(pack.place().remarks()).as("blacked out").contains(Remark.SIMPLIFIED);
    assertThat(pack.places.subList(1, pack.places.size()))
        .noneMatch(place -> place.remarks().contains(Remark.SIMPLIFIED));
    for (Place place : pack.places.subList(1, pack.places.size())) {
      assertThat(pack.text(place)).contains("Home visit");
    }
    assertThat(pack.text()).doesNotContain(SECRET);
    assertThat(TextExtractor.extract(doc, "", TextExtractor.Limits.DEFAULT).plainText())
        .contains("Seen at school", "3 May\tHome visit")
        .doesNotContain(SECRET);
  }

  @Test
  @Tag("long")
  void a_workbook_that_would_lose_rows_or_columns_on_paper_is_printed_as_a_table()
      throws IOException {
    PrintedFile pack =
        PrintedFile.of(CONVERTER, attached(workbook(true)), attached(workbook(false)));

    for (Place place : pack.places) {
      assertThat(pack.text(place)).contains("Outcome", "simplified");
    }
  }

  private static byte[] workbook(boolean printArea) throws IOException {
    try (XSSFWorkbook workbook = new XSSFWorkbook()) {
      Sheet sheet = workbook.createSheet();
      sheet.createRow(0).createCell(0).setCellValue("Date");
      sheet.getRow(0).createCell(printArea ? 1 : 30).setCellValue("Outcome");
      if (printArea) {
        workbook.setPrintArea(0, "$A$1:$A$1");
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      workbook.write(out);
      return out.toByteArray();
    }
  }

  @Test
  @Tag("long")
  void a_word_file_of_500_pages_keeps_its_pages() throws IOException {
    PrintedFile pack = PrintedFile.of(CONVERTER, attached(SampleFiles.wordPages(500)));

    assertThat(pack.place().unfit()).isEmpty();
    assertThat(pack.place().remarks()).isEmpty();
    assertThat(pack.place().pages()).isEqualTo(500);
  }

  @Test
  @Tag("long")
  void a_shape_hides_text_with_the_converter_and_without_it() throws Exception {
    byte[] rtf = SampleFiles.rtfWithShape();
    PrintedFile converted = PrintedFile.of(CONVERTER, attached(rtf));
    PrintedFile simplified =
        PrintedFile.of(
            attached(LibreOffice.save(rtf, "rtf", "Rich Text Format", "doc")),
            attached(LibreOffice.save(rtf, "rtf", "Rich Text Format", "odt")));

    assertThat(converted.place().remarks()).isEmpty();
    assertThat(simplified.places).allMatch(place -> place.remarks().contains(Remark.COVERED_TEXT));
    assertThat(converted.text() + simplified.text()).doesNotContain(SECRET);
  }
}
