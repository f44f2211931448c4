package org.candour.document.read.inspect;

/** Content whose words cannot be read, so that a person has to look at it. */
public enum UncheckedKind {
  PICTURE("picture", "pictures"),
  SCANNED_PAGE("page that is a scan or has no text", "pages that are scans or have no text"),
  UNREADABLE_FONT(
      "page with lettering that cannot be read as text",
      "pages with lettering that cannot be read as text"),
  EMBEDDED_OBJECT("embedded file or object", "embedded files or objects"),
  EARLIER_VERSIONS(
      "earlier version saved inside the file", "earlier versions saved inside the file"),
  PARTLY_READ_FORMAT(
      "email or file in an old format, which can hold text that is not searched",
      "emails or files in an old format, which can hold text that is not searched"),
  UNREADABLE_PART("damaged part of the file", "damaged parts of the file"),
  UNAVAILABLE_FILE(
      "whole file, which could not be opened just now. Try again in a minute",
      "whole files, which could not be opened just now. Try again in a minute"),
  UNREADABLE_FILE(
      "whole file, which is damaged, too large or in a format that cannot be searched",
      "whole files, which are damaged, too large or in a format that cannot be searched");

  private final String singular;
  private final String plural;

  UncheckedKind(String singular, String plural) {
    this.singular = singular;
    this.plural = plural;
  }

  /** Returns text such as "3 pictures". */
  public String describe(int count) {
    return count + " " + (count == 1 ? singular : plural);
  }
}
