package org.candour.config.error;

import java.util.Arrays;

/** File formats that are not plain text, each with advice on how to export plain text from it. */
public enum NonTextFormat {
  PDF(
      "a PDF",
      "Save the document that it was made from as plain text. If you only have this one, copy its"
          + " text into a text file."),
  WORD("a Word document", NonTextFormat.BY_WORD),
  EXCEL("an Excel workbook", NonTextFormat.BY_COPY),
  POWERPOINT("a PowerPoint presentation", NonTextFormat.BY_COPY),
  OPEN_DOCUMENT(
      "an OpenDocument file", "Save it as plain text. In LibreOffice: “Save as”, “Text (*.txt)”."),
  OLD_OFFICE("a file of an older Office program", NonTextFormat.BY_WORD),
  LOCKED("a file with a password", "Open it with its password, and save it as plain text."),
  RICH_TEXT(
      "formatted text (RTF)",
      NonTextFormat.BY_WORD + " In TextEdit on a Mac: “Format”, “Make Plain Text”."),
  WEB_PAGE(
      "a web page",
      "Save the text itself, not the page that shows it. A page that Word made: open it there,"
          + " “Save as”, “Plain text (*.txt)”."),
  PICTURE("a picture", "Choose the text itself, saved as plain text."),
  MAIL("an e-mail", "Save the file that came with it, or copy its text into a text file."),
  ZIP("a zip file", "Unpack it, and choose the text file that is in it."),
  OTHER("a file of another program", "Open it in that program, and save it there as plain text.");

  private static final String BY_WORD =
      "Save it as plain text. In Word: “Save as”, “Plain text (*.txt)”.";
  private static final String BY_COPY = "Copy its text into a text file, and choose that.";

  private final String called;
  private final String mend;

  NonTextFormat(String called, String mend) {
    this.called = called;
    this.mend = mend;
  }

  static NonTextFormat of(FrameworkError defect) {
    return Arrays.stream(values())
        .filter(file -> file.name().equals(defect.argument(0)))
        .findFirst()
        .orElse(OTHER);
  }

  /** Returns the format's everyday name, such as "a PDF". */
  public String displayName() {
    return called;
  }

  /** Returns advice on exporting plain text, as sentences. */
  public String suggestedFix() {
    return mend;
  }
}
