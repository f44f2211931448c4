package org.candour.config.cleanup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.application.cases.files.FileKind;
import org.candour.config.error.NonTextFormat;
import org.candour.document.read.office.OfficeFile;
import org.candour.document.read.office.OfficeFormat;
import org.candour.document.read.office.OfficeInspector;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;

/** Detects a file that is not plain text from its magic bytes, regardless of its name. */
final class NonTextFormatDetector {
  /** The number of bytes inspected. Office files list their parts near the start. */
  private static final int SNIFF_LENGTH = 1 << 16;

  /** A policy never starts with an HTML tag, nor has a line with the MIME header below. */
  private static final Pattern TAG =
      Pattern.compile("(?i)\\A[\\s\u00EF\u00BB\u00BF\u00FE\u00FF]*+<[a-z!?]");

  private static final Pattern MAIL = Pattern.compile("(?im)^MIME-Version: *\\d");
  private static final Pattern ARCHIVE = Pattern.compile("\\A(?:PK|Rar!|7z\u00BC|\u001F\u008B)");

  /** Names that identify an office file even if only its start was uploaded. */
  private static final Map<String, NonTextFormat> PART_NAMES =
      Map.of(
          "word/", NonTextFormat.WORD,
          "WordDocument", NonTextFormat.WORD,
          "xl/", NonTextFormat.EXCEL,
          "Workbook", NonTextFormat.EXCEL,
          "ppt/", NonTextFormat.POWERPOINT,
          "vnd.oasis.opendocument", NonTextFormat.OPEN_DOCUMENT,
          "EncryptedPackage", NonTextFormat.LOCKED);

  private NonTextFormatDetector() {}

  /** Returns the file's format; empty if it may be plain text. */
  static Optional<NonTextFormat> detect(byte[] saved) {
    int length = Math.min(saved.length, SNIFF_LENGTH);
    String begins = latin(saved, length).replace("\0", "");
    if (OfficeInspector.isContainer(saved)) {
      OfficeFile office = identify(saved);
      return Optional.of(
          office.protection() == OfficeFile.Protection.NONE
              ? officeFormat(office.format(), begins)
              : NonTextFormat.LOCKED);
    }
    return FileKind.of(saved, length, "")
        .map(kind -> fromFileKind(kind, begins))
        .orElseGet(
            () ->
                ARCHIVE.matcher(begins).find()
                    ? Optional.of(NonTextFormat.ZIP)
                    : detectTextFormat(begins));
  }

  private static OfficeFile identify(byte[] container) {
    try {
      return UploadReader.UNOWNED.identify(FileContent.of(container));
    } catch (IOException busy) {
      return OfficeFile.plain(OfficeFormat.DAMAGED); // the names of its parts will do
    }
  }

  private static Optional<NonTextFormat> fromFileKind(FileKind kind, String begins) {
    return switch (kind) {
      case PDF -> Optional.of(NonTextFormat.PDF);
      case JPEG, PNG, GIF, TIFF, HEIC -> Optional.of(NonTextFormat.PICTURE);
      case RICH_TEXT -> Optional.of(NonTextFormat.RICH_TEXT);
      default -> detectTextFormat(begins);
    };
  }

  private static NonTextFormat officeFormat(OfficeFormat format, String begins) {
    return switch (format) {
      case DOCX, DOC -> NonTextFormat.WORD;
      case XLSX, XLSB, XLS -> NonTextFormat.EXCEL;
      case PPTX, PPT -> NonTextFormat.POWERPOINT;
      case ODT, ODS, ODP -> NonTextFormat.OPEN_DOCUMENT;
      case ENCRYPTED -> NonTextFormat.LOCKED;
      case MSG -> NonTextFormat.MAIL;
      case OTHER_OLE -> NonTextFormat.OLD_OFFICE;
      case OTHER_ZIP, DAMAGED ->
          PART_NAMES.entrySet().stream()
              .filter(part -> begins.contains(part.getKey()))
              .min(Comparator.comparingInt(part -> begins.indexOf(part.getKey())))
              .map(Map.Entry::getValue)
              .orElse(begins.startsWith("PK") ? NonTextFormat.ZIP : NonTextFormat.OLD_OFFICE);
    };
  }

  /** Detects the text-based formats: HTML and email. */
  private static Optional<NonTextFormat> detectTextFormat(String begins) {
    return TAG.matcher(begins).find()
        ? Optional.of(NonTextFormat.WEB_PAGE)
        : Optional.of(NonTextFormat.MAIL).filter(mail -> hasMailHeader(begins));
  }

  /** Searching for the name is faster than the pattern. */
  private static boolean hasMailHeader(String begins) {
    return begins.toLowerCase(Locale.ROOT).contains("mime-version:") && MAIL.matcher(begins).find();
  }

  private static String latin(byte[] bytes, int length) {
    return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
  }
}
