package org.candour.config.saved;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.casework.files.FileKind;
import org.candour.config.defect.OtherFile;

/** Detects a file that is not plain text from its magic bytes, regardless of its name. */
final class FileSigns {
  /** The number of bytes inspected. Office files list their parts near the start. */
  private static final int START = 1 << 16;

  /** A policy never starts with an HTML tag, nor has a line with the MIME header below. */
  private static final Pattern TAG =
      Pattern.compile("(?i)\\A[\\s\u00EF\u00BB\u00BF\u00FE\u00FF]*+<[a-z!?]");

  private static final Pattern MAIL = Pattern.compile("(?im)^MIME-Version: *\\d");
  private static final Pattern PACKED = Pattern.compile("\\A(?:PK|Rar!|7z\u00BC|\u001F\u008B)");

  private FileSigns() {}

  /** Returns the file's format; empty if it may be plain text. */
  static Optional<OtherFile> other(byte[] saved) {
    int length = Math.min(saved.length, START);
    if (FileKind.isLocked(saved, length)) {
      return Optional.of(OtherFile.LOCKED);
    }
    String begins = latin(saved, length).replace("\0", "");
    return FileKind.of(saved, length, "")
        .map(kind -> named(kind, saved, begins))
        .orElseGet(
            () -> PACKED.matcher(begins).find() ? Optional.of(OtherFile.ZIP) : written(begins));
  }

  private static Optional<OtherFile> named(FileKind kind, byte[] saved, String begins) {
    return switch (kind) {
      case PDF -> Optional.of(OtherFile.PDF);
      case JPEG, PNG, GIF, TIFF, HEIC -> Optional.of(OtherFile.PICTURE);
      case WORD -> Optional.of(OtherFile.WORD);
      case EXCEL -> Optional.of(OtherFile.EXCEL);
      case POWERPOINT -> Optional.of(OtherFile.POWERPOINT);
      case ODT, ODS -> Optional.of(OtherFile.OPEN_DOCUMENT);
      case OLD_OFFICE -> Optional.of(old(saved));
      case RICH_TEXT -> Optional.of(OtherFile.RICH_TEXT);
      case MAIL, TEXT -> written(begins);
    };
  }

  /** Identifies a legacy Office file by the UTF-16 stream name that it contains. */
  private static OtherFile old(byte[] saved) {
    String all = latin(saved, saved.length);
    return all.contains(wide("WordDocument"))
        ? OtherFile.WORD
        : all.contains(wide("Workbook")) ? OtherFile.EXCEL : OtherFile.OLD_OFFICE;
  }

  /** Detects the text-based formats: HTML and email. */
  private static Optional<OtherFile> written(String begins) {
    return TAG.matcher(begins).find()
        ? Optional.of(OtherFile.WEB_PAGE)
        : Optional.of(OtherFile.MAIL).filter(mail -> MAIL.matcher(begins).find());
  }

  private static String latin(byte[] bytes, int length) {
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }

  private static String wide(String letters) {
    byte[] wide = letters.getBytes(StandardCharsets.UTF_16LE);
    return latin(wide, wide.length);
  }
}
