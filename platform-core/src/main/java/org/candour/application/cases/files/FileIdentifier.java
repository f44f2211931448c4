package org.candour.application.cases.files;

import org.candour.document.read.office.OfficeFile;

/** Identifies an office file once it is whole, because its parts can come in any order. */
final class FileIdentifier {
  private FileIdentifier() {}

  /** Returns the file's kind, or rejects a file that readers could not open safely. */
  static FileKind kindOf(OfficeFile file, String name) throws RejectedFileException {
    switch (file.protection()) {
      case PASSWORD -> throw RejectedFileException.locked(name);
      case RIGHTS_MANAGEMENT -> throw RejectedFileException.restricted(name);
      case NONE -> {}
    }
    if (file.macros()) {
      throw RejectedFileException.macros(name, file.format());
    }
    return switch (file.format()) {
      case DOCX -> FileKind.WORD;
      case XLSX -> FileKind.EXCEL;
      case XLSB -> FileKind.EXCEL_BINARY;
      case PPTX -> FileKind.POWERPOINT;
      case ODT -> FileKind.ODT;
      case ODS -> FileKind.ODS;
      case ODP -> FileKind.ODP;
      case DOC -> FileKind.OLD_WORD;
      case XLS -> FileKind.OLD_EXCEL;
      case PPT -> FileKind.OLD_POWERPOINT;
      case MSG -> FileKind.OUTLOOK;
      case OTHER_ZIP -> throw RejectedFileException.archive(name);
      case OTHER_OLE, ENCRYPTED -> throw RejectedFileException.unsupportedType(name);
      case DAMAGED -> throw RejectedFileException.truncated(name);
    };
  }
}
