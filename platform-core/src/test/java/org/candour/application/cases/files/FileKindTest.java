package org.candour.application.cases.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("File type detection")
class FileKindTest {
  private static byte[] bytes(String start) {
    return start.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static Optional<FileKind> kind(String start, String name) {
    return FileKind.of(bytes(start), start.length(), name);
  }

  @ParameterizedTest
  @CsvSource({
    "'%PDF-1.7 x', report.docx, PDF, report.docx.pdf",
    "'%PDF-1.7 x', Report.PDF, PDF, Report.PDF",
    "'junk %PDF-1.7 x', report.pdf, PDF, report.pdf",
    "'It starts with %PDF-1.7', note.txt, TEXT, note.txt",
    "'one\ttwo', list.tsv, TEXT, list.tsv",
    "'GIF89a', scan, GIF, scan.gif",
    "'{\\rtf1 x', letter.rtf, RICH_TEXT, letter.rtf",
    "'From: a@b.example', note.eml, MAIL, note.eml",
    "'one;two', list.csv, TEXT, list.csv",
    "'<script>alert(1)</script>', page.html, TEXT, page.html.txt",
    "'<svg onload=x>', picture.svg, TEXT, picture.svg.txt"
  })
  void uses_the_content_regardless_of_the_name(
      String start, String name, FileKind kind, String named) {
    assertEquals(Optional.of(kind), kind(start, name));
    assertEquals(named, kind.withExtension(name));
  }

  @Test
  void rejects_executable_files() {
    assertEquals(Optional.empty(), kind("MZ\u0090\0\3", "report.pdf"));
    assertEquals(Optional.empty(), kind("\u007fELF\2\1", "report.txt"));
  }

  @Test
  void checks_completeness_by_the_last_bytes() {
    assertTrue(FileKind.PDF.hasEndMarker(bytes("... %%EOF\n")));
    assertFalse(FileKind.PDF.hasEndMarker(bytes("... endobj")));
    assertTrue(FileKind.TEXT.hasEndMarker(bytes("")));
  }

  @ParameterizedTest
  @CsvSource({
    "C:\\Users\\ann\\Report.pdf, Report.pdf",
    "../../etc/passwd, passwd",
    "تقرير المدرسة.pdf, تقرير المدرسة.pdf",
    "Nguyễn Zoë.docx, Nguyễn Zoë.docx",
    "'a\u202efdp.exe', afdp.exe",
    "'one\r\nSet-Cookie: x.pdf', one Set-Cookie x.pdf",
    "'...', File",
    "'', File"
  })
  void sanitises_the_file_name(String sent, String name) {
    assertEquals(name, FileNameSanitiser.of(sent));
  }

  @Test
  void truncates_a_long_name_and_keeps_its_extension() {
    String name = FileNameSanitiser.of("😀".repeat(500) + ".pdf");
    assertEquals(150, name.codePointCount(0, name.length()));
    assertTrue(name.endsWith(".pdf"));
  }

  @Test
  void a_tab_or_line_break_in_a_name_does_not_join_words() {
    assertEquals("Room 1 5 May.pdf", FileNameSanitiser.of("Room\t1\u000b5 May.pdf"));
  }
}
