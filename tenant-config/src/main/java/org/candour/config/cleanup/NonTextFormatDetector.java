package org.candour.config.cleanup;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.application.files.FileKind;
import org.candour.config.error.NonTextFormat;

/** Detects a file that is not plain text from its magic bytes, regardless of its name. */
final class NonTextFormatDetector {
  /** The number of bytes inspected. Office files list their parts near the start. */
  private static final int SNIFF_LENGTH = 1 << 16;

  /** A policy never starts with an HTML tag, nor has a line with the MIME header below. */
  private static final Pattern TAG =
      Pattern.compile("(?i)\\A[\\s\u00EF\u00BB\u00BF\u00FE\u00FF]*+<[a-z!?]");

  private static final Pattern MAIL = Pattern.compile("(?im)^MIME-Version: *\\d");
  private static final Pattern ARCHIVE = Pattern.compile("\\A(?:PK|Rar!|7z\u00BC|\u001F\u008B)");

  private NonTextFormatDetector() {}

  /** Returns the file's format; empty if it may be plain text. */
  static Optional<NonTextFormat> detect(byte[] saved) {
    int length = Math.min(saved.length, SNIFF_LENGTH);
    if (FileKind.isLocked(saved, length)) {
      return Optional.of(NonTextFormat.LOCKED);
    }
    String begins = latin(saved, length).replace("\0", "");
    return FileKind.of(saved, length, "")
        .map(kind -> fromFileKind(kind, saved, begins))
        .orElseGet(
            () ->
                ARCHIVE.matcher(begins).find()
                    ? Optional.of(NonTextFormat.ZIP)
                    : detectTextFormat(begins));
  }

  private static Optional<NonTextFormat> fromFileKind(FileKind kind, byte[] saved, String begins) {
    return switch (kind) {
      case PDF -> Optional.of(NonTextFormat.PDF);
      case JPEG, PNG, GIF, TIFF, HEIC -> Optional.of(NonTextFormat.PICTURE);
      case WORD -> Optional.of(NonTextFormat.WORD);
      case EXCEL -> Optional.of(NonTextFormat.EXCEL);
      case POWERPOINT -> Optional.of(NonTextFormat.POWERPOINT);
      case ODT, ODS -> Optional.of(NonTextFormat.OPEN_DOCUMENT);
      case OLD_OFFICE -> Optional.of(legacyOfficeFormat(saved));
      case RICH_TEXT -> Optional.of(NonTextFormat.RICH_TEXT);
      case MAIL, TEXT -> detectTextFormat(begins);
    };
  }

  /** Identifies a legacy Office file by the UTF-16 stream name that it contains. */
  private static NonTextFormat legacyOfficeFormat(byte[] saved) {
    String all = latin(saved, saved.length);
    return all.contains(asUtf16("WordDocument"))
        ? NonTextFormat.WORD
        : all.contains(asUtf16("Workbook")) ? NonTextFormat.EXCEL : NonTextFormat.OLD_OFFICE;
  }

  /** Detects the text-based formats: HTML and email. */
  private static Optional<NonTextFormat> detectTextFormat(String begins) {
    return TAG.matcher(begins).find()
        ? Optional.of(NonTextFormat.WEB_PAGE)
        : Optional.of(NonTextFormat.MAIL).filter(mail -> MAIL.matcher(begins).find());
  }

  private static String latin(byte[] bytes, int length) {
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }

  private static String asUtf16(String letters) {
    byte[] wide = letters.getBytes(StandardCharsets.UTF_16LE);
    return latin(wide, wide.length);
  }
}
