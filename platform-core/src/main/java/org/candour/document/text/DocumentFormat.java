package org.candour.document.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.candour.document.text.UnreadableFileException.Reason;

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
    try {
      return switch (FileMagic.valueOf(Arrays.copyOf(file, 64))) {
        case OLE2 -> ofCompoundFile(file);
        case OOXML -> ofZip(file);
        case RTF -> RTF;
        case PDF -> PDF;
        case JPEG, PNG, GIF, TIFF -> mediaType.startsWith("text/") ? TEXT : PICTURE;
        default -> withoutSignature(file, mediaType);
      };
    } catch (IOException | RuntimeException e) {
      throw new UnreadableFileException(Reason.DAMAGED);
    }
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

  private static DocumentFormat ofCompoundFile(byte[] file)
      throws IOException, UnreadableFileException {
    try (POIFSFileSystem compound = new POIFSFileSystem(new ByteArrayInputStream(file))) {
      DirectoryNode root = compound.getRoot();
      if (root.hasEntryCaseInsensitive("WordDocument")) {
        return DOC;
      } else if (root.hasEntryCaseInsensitive("Workbook") || root.hasEntryCaseInsensitive("Book")) {
        return XLS;
      } else if (root.hasEntryCaseInsensitive("PowerPoint Document")) {
        return PPT;
      } else if (root.getEntryNames().stream().anyMatch(name -> name.startsWith("__substg1.0_"))) {
        return MSG;
      }
      throw new UnreadableFileException(
          root.hasEntryCaseInsensitive("EncryptedPackage") ? Reason.LOCKED : Reason.UNSUPPORTED);
    }
  }

  private static DocumentFormat ofZip(byte[] file) throws IOException, UnreadableFileException {
    String type;
    try (OfficeZip zip = OfficeZip.open(file)) {
      if (zip.has("mimetype")) {
        try (InputStream in = zip.read("mimetype")) {
          type = new String(in.readNBytes(100), StandardCharsets.US_ASCII);
        }
      } else if (zip.has("[Content_Types].xml")) {
        type = zip.mainPart().getContentType();
      } else {
        throw new UnreadableFileException(Reason.UNSUPPORTED);
      }
    }
    if (type.contains("wordprocessingml") || type.contains("ms-word")) {
      return DOCX;
    } else if (type.contains("spreadsheetml") || type.contains("ms-excel")) {
      return XLSX;
    } else if (type.contains("presentationml") || type.contains("ms-powerpoint")) {
      return PPTX;
    } else if (type.contains("opendocument.text")) {
      return ODT;
    } else if (type.contains("opendocument.spreadsheet")) {
      return ODS;
    } else if (type.contains("opendocument.presentation")) {
      return ODP;
    }
    throw new UnreadableFileException(Reason.UNSUPPORTED);
  }
}
