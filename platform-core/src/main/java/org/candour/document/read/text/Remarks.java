package org.candour.document.read.text;

/** What the readers of documents say, at the paragraph concerned, about what is not in its text. */
public final class Remarks {
  public static final String PICTURE = "A picture, chart or drawing is not read.";
  public static final String EMBEDDED = "An embedded file is not read.";
  public static final String EQUATION = "An equation is not read.";
  public static final String FOOTNOTE =
      "There is a footnote or endnote, which is not read as part of this text.";
  public static final String NUMBER = "An automatic number or bullet is not read.";
  public static final String COVERED = "Text that a shape or picture may cover is not read.";
  public static final String OVERFLOW = "Text that may not fit in its text box is not read.";
  public static final String TEXT_BOX = "The words of a text box may be out of order.";
  public static final String UNKNOWN_CONTENT = "Something that is not ordinary text is not read.";
  public static final String UNKNOWN_FORMAT =
      "Some formatting is not understood. Check this text against the file.";

  public static final String CUT_OFF =
      "A row has a fixed height, so the file may not show all of this text.";

  private Remarks() {}
}
