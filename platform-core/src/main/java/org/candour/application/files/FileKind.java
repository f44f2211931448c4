package org.candour.application.files;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The accepted file types, detected from magic bytes rather than the file name. */
public enum FileKind {
  PDF("application/pdf", "%%EOF", "pdf"),
  JPEG("image/jpeg", "", "jpg", "jpeg"),
  PNG("image/png", "IEND", "png"),
  GIF("image/gif", "", "gif"),
  TIFF("image/tiff", "", "tif", "tiff"),
  HEIC("image/heic", "", "heic", "heif"),
  WORD(
      "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
      FileKind.END_OF_ZIP,
      "docx"),
  EXCEL(
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
      FileKind.END_OF_ZIP,
      "xlsx"),
  POWERPOINT(
      "application/vnd.openxmlformats-officedocument.presentationml.presentation",
      FileKind.END_OF_ZIP,
      "pptx"),
  ODT("application/vnd.oasis.opendocument.text", FileKind.END_OF_ZIP, "odt"),
  ODS("application/vnd.oasis.opendocument.spreadsheet", FileKind.END_OF_ZIP, "ods"),
  OLD_OFFICE("application/x-ole-storage", "", "doc", "xls", "ppt", "msg"),
  RICH_TEXT("application/rtf", "", "rtf"),
  MAIL("message/rfc822", "", "eml"),
  TEXT("text/plain", "", "txt", "csv");

  /** The accepted types, as listed to users. */
  static final String ACCEPTED_TYPES =
      "PDF, Word, Excel, PowerPoint, OpenDocument, images (JPEG, PNG, GIF, TIFF, HEIC), emails"
          + " and plain text";

  private static final String END_OF_ZIP = "PK\5\6";
  private static final String ZIP = "PK\3\4";
  private static final String OLE_MAGIC = "\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1";

  /**
   * The stream name that marks a password-protected OOXML file, which uses the legacy OLE
   * container.
   */
  private static final String LOCKED_OFFICE = utf16("EncryptedPackage");

  /**
   * Stream names found only in readable OLE files: Outlook messages and legacy Office documents.
   */
  private static final List<String> READABLE_STREAMS =
      List.of(
          utf16("__properties_version1.0"),
          utf16("WordDocument"),
          utf16("Workbook"),
          utf16("PowerPoint Document"));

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

  /** Returns whether the chunk contains a marker of possible password protection. */
  boolean mayBeLocked(byte[] piece, int length) {
    String says = this == PDF ? "/Encrypt" : this == OLD_OFFICE ? LOCKED_OFFICE : "";
    return !says.isEmpty()
        && new String(piece, 0, length, StandardCharsets.ISO_8859_1).contains(says);
  }

  /**
   * Returns whether a chunk of an OLE file shows that it is readable. Any encryption marker then
   * belongs to an embedded file, such as an email attachment.
   */
  boolean isReadable(byte[] piece, int length) {
    return this == OLD_OFFICE
        && READABLE_STREAMS.stream()
            .anyMatch(new String(piece, 0, length, StandardCharsets.ISO_8859_1)::contains);
  }

  /** Encodes a name as UTF-16LE, as OLE files do. */
  private static String utf16(String name) {
    return new String(name.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1);
  }

  /** Detects the type from a file's first bytes. Empty if the type is not accepted. */
  public static Optional<FileKind> of(byte[] start, int length, String name) {
    String begins = new String(start, 0, length, StandardCharsets.ISO_8859_1);
    if (begins.startsWith(ZIP)) {
      return detectZipFormat(begins);
    }
    if (begins.startsWith(OLE_MAGIC)) {
      return Optional.of(OLD_OFFICE);
    }
    return Arrays.stream(values())
        .filter(kind -> kind.matchesMagic(begins))
        .findFirst()
        .or(() -> text(start, length, name));
  }

  /** Returns whether the bytes start a password-protected Office file. */
  public static boolean isLocked(byte[] start, int length) {
    String begins = new String(start, 0, length, StandardCharsets.ISO_8859_1);
    return begins.startsWith(OLE_MAGIC) && begins.contains(LOCKED_OFFICE);
  }

  private boolean matchesMagic(String start) {
    return switch (this) {
      case PDF -> start.substring(0, Math.min(start.length(), 1024)).contains("%PDF-");
      case JPEG -> start.startsWith("\u00ff\u00d8\u00ff");
      case PNG -> start.startsWith("\u0089PNG\r\n\u001a\n");
      case GIF -> start.startsWith("GIF87a") || start.startsWith("GIF89a");
      case TIFF -> start.startsWith("II*\0") || start.startsWith("MM\0*");
      case HEIC -> start.startsWith("ftyphei", 4) || start.startsWith("ftypmif1", 4);
      case RICH_TEXT -> start.startsWith("{\\rtf");
      default -> false;
    };
  }

  /** Distinguishes the ZIP-based office formats by their entries. */
  private static Optional<FileKind> detectZipFormat(String start) {
    if (start.contains("mimetypeapplication/vnd.oasis.opendocument.text")) {
      return Optional.of(ODT);
    }
    if (start.contains("mimetypeapplication/vnd.oasis.opendocument.spreadsheet")) {
      return Optional.of(ODS);
    }
    boolean office = start.contains("[Content_Types].xml") || start.contains("_rels/");
    return !office
        ? Optional.empty()
        : start.contains("word/")
            ? Optional.of(WORD)
            : start.contains("xl/")
                ? Optional.of(EXCEL)
                : start.contains("ppt/") ? Optional.of(POWERPOINT) : Optional.empty();
  }

  /**
   * Detects plain text, which has no control characters other than tabs and line or page breaks.
   */
  private static Optional<FileKind> text(byte[] start, int length, String name) {
    boolean wide = length > 1 && (start[0] & 0xff) + (start[1] & 0xff) == 0xff + 0xfe;
    for (int i = 0; i < length && !wide; i++) {
      if (start[i] >= 0 && start[i] < ' ' && "\t\n\r\f".indexOf(start[i]) < 0) {
        return Optional.empty();
      }
    }
    return Optional.of(MAIL.extensions().contains(extension(name)) ? MAIL : TEXT);
  }
}
