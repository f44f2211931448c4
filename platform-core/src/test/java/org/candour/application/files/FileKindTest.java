package org.candour.application.files;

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
  private static final String OLD = "\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1";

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
  void identifies_an_office_file_by_its_zip_entries() {
    String zip = "PK\3\4 [Content_Types].xml ";
    assertEquals(Optional.of(FileKind.WORD), kind(zip + "word/document.xml", "a.xlsx"));
    assertEquals(Optional.of(FileKind.EXCEL), kind(zip + "xl/workbook.xml", "a.xlsx"));
    assertEquals(Optional.empty(), kind("PK\3\4 photos/one.jpg", "photos.docx"));
  }

  @Test
  void rejects_executable_files() {
    assertEquals(Optional.empty(), kind("MZ\u0090\0\3", "report.pdf"));
    assertEquals(Optional.empty(), kind("\u007fELF\2\1", "report.txt"));
    assertEquals(Optional.of(FileKind.OLD_OFFICE), kind(OLD + " Word", "a.doc"));
  }

  private static byte[] office(String... names) {
    byte[] wide = String.join(" ", names).getBytes(StandardCharsets.UTF_16LE);
    return bytes(OLD + new String(wide, StandardCharsets.ISO_8859_1));
  }

  @Test
  void reports_a_file_as_locked_unless_only_an_embedded_file_is() {
    byte[] locked = office("EncryptedPackage");
    assertTrue(FileKind.isLocked(locked, locked.length));
    assertTrue(FileKind.OLD_OFFICE.mayBeLocked(locked, locked.length));
    assertFalse(FileKind.OLD_OFFICE.isReadable(locked, locked.length));
    for (String own : new String[] {"__properties_version1.0", "WordDocument", "Workbook"}) {
      byte[] around = office("EncryptedPackage", own);
      assertTrue(FileKind.OLD_OFFICE.isReadable(around, around.length), own);
    }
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
    "'one\r\nSet-Cookie: x.pdf', oneSet-Cookie x.pdf",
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
}
