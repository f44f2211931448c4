package org.candour.document.read.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.poi.hssf.record.UnknownRecord;
import org.apache.poi.hssf.usermodel.HSSFClientAnchor;
import org.apache.poi.hssf.usermodel.HSSFPatriarch;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.ClientAnchor;
import org.apache.poi.ss.usermodel.ComparisonOperator;
import org.apache.poi.ss.usermodel.ConditionalFormattingRule;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.IndexedColors;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFDrawing;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.TextExtractor;
import org.candour.document.read.visible.VisibleText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("What a person sees in a workbook's cells")
class VisibleCellsTest {
  private static final String SECRET = "Refuge";
  private static final short WHITE = IndexedColors.WHITE.getIndex();

  /** Builds a sheet with a row for each example: the text expected, then the cell. */
  private static final class Examples {
    private final Workbook book;
    private final org.apache.poi.ss.usermodel.Sheet sheet;
    private int row = -1;

    Examples(Workbook book) {
      this.book = book;
      sheet = book.createSheet("Plan");
    }

    org.apache.poi.ss.usermodel.Cell cell() {
      return sheet.getRow(row).getCell(1);
    }

    CellStyle add(String stored, String seen) {
      TableSamples.addRow(sheet, ++row, "is " + seen, stored);
      CellStyle style = book.createCellStyle();
      cell().setCellStyle(style);
      return style;
    }

    Font font(Consumer<Font> change) {
      Font font = book.createFont();
      change.accept(font);
      return font;
    }

    void rich(String stored, int from, int to, Consumer<Font> change, String seen) {
      add("", seen);
      var text = book.getCreationHelper().createRichTextString(stored);
      text.applyFont(from, to, font(change));
      cell().setCellValue(text);
    }

    void coded(String stored, String code, String seen) {
      add(stored, seen).setDataFormat(book.createDataFormat().getFormat(code));
      if (stored.matches("-?\\d+")) {
        cell().setCellValue(Double.parseDouble(stored));
      }
    }

    void onBlack(String stored, short ink, String seen) {
      CellStyle style = add(stored, seen);
      style.setFillPattern(FillPatternType.SOLID_FOREGROUND);
      style.setFillForegroundColor(IndexedColors.BLACK.getIndex());
      style.setFont(font(font -> font.setColor(ink)));
    }

    void whiteIf(ConditionalFormattingRule rule, String stored, String seen) {
      add(stored, seen);
      rule.createFontFormatting().setFontColorIndex(WHITE);
      sheet
          .getSheetConditionalFormatting()
          .addConditionalFormatting(
              new CellRangeAddress[] {new CellRangeAddress(row, row, 1, 1)}, rule);
    }

    ConditionalFormattingRule isSecret() {
      return sheet
          .getSheetConditionalFormatting()
          .createConditionalFormattingRule(ComparisonOperator.EQUAL, '"' + SECRET + '"');
    }

    ClientAnchor anchor() {
      return sheet.createDrawingPatriarch().createAnchor(0, 0, 0, 0, 2, row, 3, row + 1);
    }

    void readInFull() {
      onBlack("Heading", WHITE, "Heading");
      rich("50 mg", 3, 4, font -> font.setFontName("Symbol"), "50 µg");
      rich("109", 2, 3, font -> font.setTypeOffset(Font.SS_SUPER), "10⁹");
      rich("Dropped", 0, 7, font -> font.setStrikeout(true), "Dropped");
      coded("5", "0;[White]0", "5");
      coded("1", "\"Yes\";;\"No\"", "Yes");
      coded("Ongoing", "dd/mm/yyyy;@", "Ongoing");
      coded("12", "@", "12");
      whiteIf(isSecret(), "Open", "Open");
      sheet.createFreezePane(0, 1);
      sheet.setAutoFilter(new CellRangeAddress(0, row, 0, 1));
      sheet.getFooter().setCenter("Page &P");
    }

    void remarked() {
      rich(
          "Visits will not be announced",
          12,
          15,
          font -> font.setStrikeout(true),
          "Visits will be announced");
      rich("At " + SECRET, 3, 9, font -> font.setColor(WHITE), "At");
      rich("At " + SECRET, 3, 9, font -> font.setFontHeightInPoints((short) 1), "At");
      onBlack(SECRET, IndexedColors.BLACK.getIndex(), VisibleText.BAR);
      coded(SECRET, ";;;", "");
      coded(SECRET, "[White]@", "");
      coded(SECRET, ";;;\"Withheld\"", "Withheld");
      coded("46036", "[White]dd/mm/yyyy", "");
      coded("-5", "0;[White]0", "");
      coded("7", ";;;", "");
      whiteIf(isSecret(), SECRET, "");
      whiteIf(
          sheet.getSheetConditionalFormatting().createConditionalFormattingRule("LEN($A$1)>1"),
          SECRET,
          "");
      add("Seen", "Seen");
      var comment = sheet.createDrawingPatriarch().createCellComment(anchor());
      comment.setString(book.getCreationHelper().createRichTextString(SECRET));
      cell().setCellComment(comment);
      add("She lives at the " + SECRET, "");
      if (sheet.createDrawingPatriarch() instanceof HSSFPatriarch old) {
        old.createTextbox((HSSFClientAnchor) anchor()).setFillColor(0, 0, 0);
      } else {
        ((XSSFDrawing) sheet.createDrawingPatriarch())
            .createTextbox((XSSFClientAnchor) anchor())
            .setFillColor(0, 0, 0);
      }
      add("Wide", "Wide");
      sheet.getRow(row).createCell(2).setCellValue(SECRET);
      sheet.addMergedRegion(new CellRangeAddress(row, row, 1, 2));
    }
  }

  private static byte[] workbook(boolean old, boolean remarked) {
    return TableSamples.workbook(
        old ? new HSSFWorkbook() : new XSSFWorkbook(),
        remarked ? book -> new Examples(book).remarked() : book -> new Examples(book).readInFull());
  }

  private static void assertSeen(TableFile file, boolean remarked) {
    Sheet sheet = file.sheets().get(0);
    assertThat(sheet.rows())
        .isNotEmpty()
        .allSatisfy(
            row -> {
              assertThat(row.cell(1).text()).isEqualTo(row.cell(0).text().substring(2).strip());
              assertThat(row.cell(1).struck()).isEqualTo(row.cell(1).text().equals("Dropped"));
              assertThat(row.cells().stream().anyMatch(cell -> !cell.remarks().isEmpty()))
                  .isEqualTo(remarked);
            });
    assertThat(file.toString()).doesNotContain(SECRET, "2026");
    assertThat(sheet.notes())
        .hasSameElementsAs(
            remarked ? List.of(SheetRemarks.DRAWING, SheetRemarks.CONDITIONAL) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void reads_what_is_seen_and_remarks_on_the_rest(boolean old, boolean remarked) throws Exception {
    TableFile file = TableReader.read(workbook(old, remarked));
    assertSeen(file, remarked);
    assertThat(TableCodec.decode(TableCodec.encode(file))).isEqualTo(file);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(booleans = {true, false})
  void reads_the_same_once_libreoffice_has_saved_it(boolean remarked) throws Exception {
    byte[] workbook = workbook(false, remarked);
    assertThat(List.of("ods", "xls"))
        .allSatisfy(format -> assertSeen(TableReaderTest.savedAs(format, workbook), remarked));
  }

  @Test
  void white_text_shows_only_where_the_style_of_its_table_is_dark() throws Exception {
    XSSFWorkbook book = new XSSFWorkbook();
    Examples examples = new Examples(book);
    for (String text : List.of("Action", SECRET)) {
      examples.add(text, "").setFont(examples.font(font -> font.setColor(WHITE)));
    }
    book.getSheetAt(0)
        .createTable(book.getCreationHelper().createAreaReference("A1:B2"))
        .getCTTable()
        .addNewTableStyleInfo()
        .setName("TableStyleLight9");
    assertThat(TableReader.read(TableSamples.workbook(book, unused -> {})).sheets().get(0).rows())
        .extracting(row -> row.cell(1).text())
        .containsExactly("Action", "");
  }

  @Test
  void the_text_of_a_workbook_says_what_was_left_out() throws Exception {
    byte[] file =
        TableSamples.xlsx(
            """
    <sheetData><row><c><v>1</v></c></row><row ht='0.5'><c><v>2</v></c></row>
    <row><c t='inlineStr'><is><r><rPr><color theme='1' tint='0.99'/></rPr><t>3</t></r></is></c></row>
    </sheetData><novelty/><oleObjects/>""");
    DocumentText text =
        TextExtractor.extract(file, "application/octet-stream", TextExtractor.Limits.DEFAULT);
    assertThat(text.plainText()).isEqualTo("Ours\n1");
    assertThat(text.blocks().get(0).remarks())
        .containsExactly(
            SheetRemarks.UNKNOWN,
            SheetRemarks.EMBEDDED,
            VisibleText.CONCEALED,
            "Hidden rows and columns are not read.");
  }

  @Test
  void decodes_tables_that_were_packed_without_remarks() throws Exception {
    TableFile file = TableReader.read("Date".getBytes(StandardCharsets.UTF_8));
    int remarksOfOneCell = 9;
    ByteArrayOutputStream older = new ByteArrayOutputStream();
    try (var in = new GZIPInputStream(new ByteArrayInputStream(TableCodec.encode(file)));
        var out = new GZIPOutputStream(older)) {
      byte[] packed = in.readAllBytes();
      out.write(packed, 0, packed.length - remarksOfOneCell);
    }
    assertThat(TableCodec.decode(older.toByteArray())).isEqualTo(file);
  }

  @Test
  void the_exact_colour_in_an_old_workbook_counts() throws Exception {
    XlsStyles styles = new XlsStyles();
    try (HSSFWorkbook book = new HSSFWorkbook()) {
      book.getInternalWorkbook().getRecords().forEach(styles::accept);
    }
    String whiteInkInStyle15 =
        "7D08" + "00".repeat(12) + "0F0000000100" + "0D00140002000000FFFFFFFF" + "00".repeat(8);
    styles.accept(
        new UnknownRecord(XlsExtendedColours.RECORD, HexFormat.of().parseHex(whiteInkInStyle15)));

    assertThat(styles.cell(0).appearance(10).isLegible()).isTrue();
    assertThat(styles.cell(15).appearance(10).isLegible()).isFalse();
  }
}
