package org.candour.document.read.inspect;

/** Where in a document or release a piece of text is. */
public enum TextLocation {
  TITLE("Title"),
  SUMMARY("Summary"),
  RELEASE_DETAILS("Other details on the public page"),
  BODY("Main text"),
  HEADER("Header"),
  FOOTER("Footer"),
  FOOTNOTE("Footnote or endnote"),
  COMMENT("Comment"),
  TRACKED_CHANGE("Tracked change"),
  HIDDEN_TEXT("Hidden text"),
  TEXT_BOX("Text box, chart or diagram"),
  ALT_TEXT("Description of a picture or table"),
  LINK("Link or field"),
  BOOKMARK("Bookmark"),
  ANNOTATION("Annotation"),
  FORM_FIELD("Form field"),
  EARLIER_VERSION("Earlier version saved inside the file"),
  PROPERTIES("File properties"),
  HIDDEN_DATA("Other data stored in the file");

  private final String label;

  TextLocation(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
