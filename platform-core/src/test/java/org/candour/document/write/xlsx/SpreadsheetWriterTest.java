package org.candour.document.write.xlsx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A list in a workbook, as another program reads it")
class SpreadsheetWriterTest {
  private static final List<SpreadsheetColumn> COLUMNS =
      List.of(
          SpreadsheetColumn.text("What", 40),
          SpreadsheetColumn.day("When"),
          SpreadsheetColumn.number("How many"));

  @Test
  void has_text_that_stays_text_days_and_numbers() throws IOException {
    List<List<String>> rows =
        WorkbookReadBack.rows(
            workbook ->
                workbook.sheet(
                    "List",
                    COLUMNS,
                    sheet -> {
                      sheet.row("=1+1 & <Zoë>\u0007\nTwo", LocalDate.of(2026, 1, 14), 7);
                      sheet.row("007", "", "");
                      sheet.row("x".repeat(40_000), LocalDate.of(1900, 3, 1), 1L << 40);
                    }),
            0);
    assertEquals(List.of("What", "When", "How many"), rows.get(0));
    assertEquals(List.of("=1+1 & <Zoë>\nTwo", "46036", "7"), rows.get(1));
    assertEquals("007", rows.get(2).get(0));
    assertEquals(32_767, rows.get(3).get(0).length());
    assertEquals("1099511627776", rows.get(3).get(2));
  }

  @Test
  void has_frozen_headings_and_widths_that_fit() throws IOException {
    String sheet = part("xl/worksheets/sheet1.xml");
    assertTrue(sheet.contains("ySplit=\"1\"") && sheet.contains("state=\"frozen\""), sheet);
    assertTrue(sheet.contains("<col min=\"1\" max=\"1\" width=\"40.0\""), sheet);
    assertTrue(part("xl/styles.xml").contains("dd/mm/yyyy"));
  }

  @Test
  void keeps_a_line_break_that_was_pasted_from_word() throws IOException {
    List<List<String>> rows =
        WorkbookReadBack.rows(
            workbook -> workbook.sheet("List", COLUMNS, sheet -> sheet.row("at\013home")), 0);

    assertThat(rows.get(1).get(0)).isEqualTo("at\nhome");
  }

  private static String part(String name) throws IOException {
    Path file = Files.createTempFile("list", ".xlsx");
    Files.write(
        file, WorkbookReadBack.file(workbook -> workbook.sheet("List", COLUMNS, sheet -> {})));
    try (ZipFile zip = new ZipFile(file.toFile())) {
      return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
    } finally {
      Files.delete(file);
    }
  }

  @Test
  void is_streamed() throws IOException {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    SpreadsheetWriter.write(
        sent,
        workbook ->
            workbook.sheet(
                "Long",
                COLUMNS,
                sheet -> {
                  int before = 0;
                  for (int thousand = 0; thousand < 5; thousand++) {
                    for (int i = 0; i < 1_000; i++) {
                      sheet.row("Row " + thousand + " " + Math.sin(i), LocalDate.EPOCH, i);
                    }
                    assertTrue(sent.size() > before, "nothing of it waits for the end");
                    before = sent.size();
                  }
                }));
    try (ReadableWorkbook book =
        new ReadableWorkbook(new ByteArrayInputStream(sent.toByteArray()))) {
      assertEquals(5_001, book.getFirstSheet().read().size());
    }
  }

  @Test
  void is_not_a_valid_workbook_if_truncated() {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    IOException broken = new IOException("the database went away");
    assertEquals(
        broken,
        assertThrows(
            IOException.class,
            () ->
                SpreadsheetWriter.write(
                    sent,
                    workbook ->
                        workbook.sheet(
                            "List",
                            COLUMNS,
                            sheet -> {
                              for (int i = 0; i < 1_000; i++) {
                                sheet.row("Row", LocalDate.EPOCH, i);
                              }
                              throw broken;
                            }))));
    assertThrows(
        IOException.class,
        () -> new ReadableWorkbook(new ByteArrayInputStream(sent.toByteArray())).close());
  }
}
