package org.candour.application.cases.files;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.document.read.office.OfficeInspector;

/** The accepted file types, detected from the content rather than the file name. */
public enum FileKind {
  PDF("application/pdf", "%%EOF", "pdf"),
  JPEG("image/jpeg", "", "jpg", "jpeg", "jpe", "jfif"),
  PNG("image/png", "IEND", "png"),
  GIF("image/gif", "", "gif"),
  TIFF("image/tiff", "", "tif", "tiff"),
  HEIC("image/heic", "", "heic", "heif"),
  WORD(FileKind.OPEN_XML + "wordprocessingml.document", "", "docx", "dotx"),
  EXCEL(FileKind.OPEN_XML + "spreadsheetml.sheet", "", "xlsx", "xltx"),
  EXCEL_BINARY("application/vnd.ms-excel.sheet.binary.macroEnabled.12", "", "xlsb"),
  POWERPOINT(FileKind.OPEN_XML + "presentationml.presentation", "", "pptx", "ppsx", "potx"),
  ODT("application/vnd.oasis.opendocument.text", "", "odt", "ott"),
  ODS("application/vnd.oasis.opendocument.spreadsheet", "", "ods", "ots"),
  ODP("application/vnd.oasis.opendocument.presentation", "", "odp", "otp"),
  OLD_WORD(FileKind.OLE, "", "doc", "dot"),
  OLD_EXCEL(FileKind.OLE, "", "xls", "xlt"),
  OLD_POWERPOINT(FileKind.OLE, "", "ppt", "pps", "pot"),
  OUTLOOK(FileKind.OLE, "", "msg", "oft"),
  RICH_TEXT("application/rtf", "", "rtf"),
  MAIL("message/rfc822", "", "eml"),
  /** Not .html or .svg, whose scripts would run when the download is opened. */
  TEXT("text/plain", "", "txt", "csv", "tsv", "md", "log", "json", "yaml", "yml", "ics", "vcf");

  /** The accepted types, as listed to users. */
  static final String ACCEPTED_TYPES =
      "PDF, Word, Excel, PowerPoint, OpenDocument, images (JPEG, PNG, GIF, TIFF, HEIC), emails"
          + " and plain text";

  private static final String OPEN_XML = "application/vnd.openxmlformats-officedocument.";
  private static final String OLE = "application/x-ole-storage";

  private final String type;
  private final String end;
  private final String endings;

  FileKind(String type, String end, String... endings) {
    this.type = type;
    this.end = end;
    this.endings = String.join(" ", endings);
  }

  String type() {
    return type;
  }

  /**
   * Returns whether the final bytes contain the type's end marker, showing that the file is
   * complete.
   */
  boolean hasEndMarker(byte[] last) {
    return end.isEmpty() || new String(last, StandardCharsets.ISO_8859_1).contains(end);
  }

  private List<String> extensions() {
    return List.of(endings.split(" ", -1));
  }

  /** Returns the name with an extension that matches the detected type. */
  String withExtension(String name) {
    return extensions().contains(extension(name)) ? name : name + "." + extensions().get(0);
  }

  private static String extension(String name) {
    return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
  }

  /** Returns the end of a name, such as ".pdf", if that is the extension of an accepted type. */
  public static String knownEnding(String name) {
    return hasKnownExtension(name) ? "." + extension(name) : "";
  }

  /** Returns whether the name has the extension of an accepted type. */
  static boolean hasKnownExtension(String name) {
    return name.contains(".")
        && Arrays.stream(values()).anyMatch(kind -> kind.extensions().contains(extension(name)));
  }

  /** Returns whether the chunk contains a marker of possible password protection. */
  boolean mayBeLocked(byte[] piece, int length) {
    return this == PDF
        && new String(piece, 0, length, StandardCharsets.ISO_8859_1).contains("/Encrypt");
  }

  /**
   * Detects the type from a file's first bytes. Empty if the type is not accepted, or for an office
   * file, which only {@link FileIdentifier} can identify.
   */
  public static Optional<FileKind> of(byte[] start, int length, String name) {
    if (OfficeInspector.isContainer(start)) {
      return Optional.empty();
    }
    String begins = new String(start, 0, Math.min(length, 1024), StandardCharsets.ISO_8859_1);
    Optional<FileKind> text = text(start, length, name);
    // readers accept other bytes before a PDF's header, but a text may merely mention it
    boolean latePdf =
        begins.contains("%PDF-")
            && text.filter(kind -> kind.extensions().contains(extension(name))).isEmpty();
    return Arrays.stream(values())
        .filter(kind -> kind.matchesMagic(begins))
        .findFirst()
        .or(() -> latePdf ? Optional.of(PDF) : text);
  }

  private boolean matchesMagic(String start) {
    return switch (this) {
      case PDF -> start.startsWith("%PDF-");
      case JPEG -> start.startsWith("\u00ff\u00d8\u00ff");
      case PNG -> start.startsWith("\u0089PNG\r\n\u001a\n");
      case GIF -> start.startsWith("GIF87a") || start.startsWith("GIF89a");
      case TIFF -> start.startsWith("II*\0") || start.startsWith("MM\0*");
      case HEIC -> start.startsWith("ftyphei", 4) || start.startsWith("ftypmif1", 4);
      case RICH_TEXT -> start.startsWith("{\\rtf");
      default -> false;
    };
  }

  /**
   * Detects plain text, which has no control characters other than tabs, line or page breaks and
   * the end-of-file mark.
   */
  private static Optional<FileKind> text(byte[] start, int length, String name) {
    boolean wide = length > 1 && (start[0] & 0xff) + (start[1] & 0xff) == 0xff + 0xfe;
    for (int i = 0; i < length && !wide; i++) {
      if (start[i] >= 0 && start[i] < ' ' && "\t\n\r\f\u000b\u001a".indexOf(start[i]) < 0) {
        return Optional.empty();
      }
    }
    return Optional.of(MAIL.extensions().contains(extension(name)) ? MAIL : TEXT);
  }
}
