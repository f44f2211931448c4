package org.candour.document.read.office;

/** The formats that are stored in a ZIP or OLE container. */
public enum OfficeFormat {
  DOCX("a Word document"),
  XLSX("an Excel workbook"),
  XLSB("an Excel binary workbook"),
  PPTX("a PowerPoint presentation"),
  ODT("an OpenDocument text document"),
  ODS("an OpenDocument spreadsheet"),
  ODP("an OpenDocument presentation"),
  DOC("a Word 97-2003 document"),
  XLS("an Excel 97-2003 workbook"),
  PPT("a PowerPoint 97-2003 presentation"),
  MSG("an Outlook message"),
  /** Encryption hides which application the file belongs to. */
  ENCRYPTED("an encrypted Office file"),
  OTHER_ZIP("a ZIP archive"),
  OTHER_OLE("a file from an older Windows program"),
  DAMAGED("a damaged or incomplete file");

  private final String description;

  OfficeFormat(String description) {
    this.description = description;
  }

  /** Returns the name shown to users, with its article. */
  public String description() {
    return description;
  }
}
