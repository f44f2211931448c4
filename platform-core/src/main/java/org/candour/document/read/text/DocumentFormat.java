package org.candour.document.read.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.candour.document.read.office.OfficeFile;
import org.candour.document.read.office.OfficeInspector;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;

/** The format that decides which reader a file gets. It comes from the content, not the name. */
public enum DocumentFormat {
  PDF,
  DOCX,
  DOC,
  RTF,
  ODT,
  XLSX,
  XLS,
  ODS,
  PPTX,
  PPT,
  ODP,
  EML,
  MSG,
  TEXT,
  PICTURE;

  private static final int PDF_HEADER_RANGE = 1024;

  /**
   * Detects the format.
   *
   * @param mediaType tells an email from plain text, neither of which has a signature
   */
  public static DocumentFormat of(byte[] file, String mediaType) throws UnreadableFileException {
    if (mediaType.equals("message/rfc822")) {
      return EML;
    }
    Optional<OfficeFile> office = OfficeInspector.inspect(file);
    if (office.isPresent()) {
      return ofOffice(office.get());
    }
    return switch (FileMagic.valueOf(Arrays.copyOf(file, 64))) {
      case RTF -> RTF;
      case PDF -> PDF;
      case JPEG, PNG, GIF, TIFF -> mediaType.startsWith("text/") ? TEXT : PICTURE;
      default -> withoutSignature(file, mediaType);
    };
  }

  private static DocumentFormat withoutSignature(byte[] file, String mediaType)
      throws UnreadableFileException {
    int length = Math.min(file.length, PDF_HEADER_RANGE);
    if (mediaType.startsWith("text/")) {
      return TEXT;
    } else if (mediaType.equals("application/pdf")
        || new String(file, 0, length, StandardCharsets.ISO_8859_1).contains("%PDF-")) {
      return PDF;
    } else if (mediaType.matches("image/(jpeg|png|gif|tiff)")) {
      return PICTURE;
    }
    throw new UnreadableFileException(Reason.UNSUPPORTED);
  }

  private static DocumentFormat ofOffice(OfficeFile file) throws UnreadableFileException {
    if (file.protection() != OfficeFile.Protection.NONE) {
      throw new UnreadableFileException(Reason.LOCKED);
    }
    return switch (file.format()) {
      case DOCX -> DOCX;
      case DOC -> DOC;
      case ODT -> ODT;
      case XLSX -> XLSX;
      case XLS -> XLS;
      case ODS -> ODS;
      case PPTX -> PPTX;
      case PPT -> PPT;
      case ODP -> ODP;
      case MSG -> MSG;
      case DAMAGED -> throw new UnreadableFileException(Reason.DAMAGED);
      default -> throw new UnreadableFileException(Reason.UNSUPPORTED);
    };
  }
}
