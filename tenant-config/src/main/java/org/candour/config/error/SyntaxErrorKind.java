package org.candour.config.error;

import java.util.Arrays;

/**
 * The causes of YAML syntax errors, worded for authors who do not know YAML. {@code %1} and {@code
 * %2} are placeholders for the error's arguments.
 */
public enum SyntaxErrorKind {
  TWO_COLONS(
      "Two colons stand on this line. The first ends the key, and a second one cannot be read",
      "Put the text behind the first colon in quotation marks, or give the second key a line of its"
          + " own"),
  COLON_IN_BRACES(
      "Within { } a colon ends a key, and this one stands in a text",
      "Put the text that has the colon in quotation marks, or a comma before the next key"),
  TOO_FAR_IN(
      "“%1” begins further in than the line above, which has its text already",
      "Begin both lines at one place. If this is more of the same text, put all of it in quotation"
          + " marks"),
  NO_BLANK("There is no blank behind the colon of “%1”", "Write “%1: ” and then the text"),
  TAB(
      "This line begins with a tab, and other lines begin with blanks",
      "Begin it with as many blanks as the lines that it belongs to"),
  FIRST_SIGN("A text cannot begin with “%1”", "Put the text in quotation marks"),
  OPEN_QUOTE(
      "The quotation mark that opens here is never closed", "Write another at the end of the text"),
  BEHIND_QUOTE(
      "There is more text behind the closing quotation mark",
      "Put the whole text in quotation marks, and use others within it"),
  OPEN_BRACE(
      "What opens here with “%1” is not closed before line %2",
      "Close it where it ends, and put a comma between its parts"),
  BETWEEN_LEVELS(
      "This line begins at a place where no line above it does",
      "Begin it exactly below the first of those that it belongs to"),
  ITEM_AMONG_KEYS(
      "Keys and items of a list (“- ”) begin at one place here",
      "Put the items further in than the key that they belong to"),
  NO_COLON(
      "There is no colon on this line, so that it is no key with its text",
      "Write “key: text”. If it is more of the text above, begin it further in than its key"),
  UNFINISHED_MERGE(
      "This line is a mark that git leaves where two people changed one part",
      "Keep one of the two texts between the marks, or write both as one, and take out the marks"),
  BROKEN_OFF(
      "This line seems to belong to the one above: a mail program may have broken it",
      "Put both on one line, or begin this one further in than the key above it"),
  LOST_INDENTATION(
      "The lines have lost their indentation, so that it cannot be told what belongs to “%1”",
      "Take the document from where it was written, and send it as a file: mails and web pages take"
          + " out the blanks at the beginning of lines"),
  BELONGS_NOWHERE(
      "The document is complete above this line, which belongs to nothing",
      "Begin the document with “partnership: ”, and every key of the first level at the first place"
          + " of its line"),
  BACKSLASH(
      "Between these quotation marks a backslash stands for a sign that cannot be typed",
      "Write the text between single quotation marks"),
  BAD_SIGN("There is a sign here that cannot be read (%1)", "Take it out, or write the line again"),
  OTHER("It cannot be read from here on: %1", "Look at this line and the one above it");

  private final String says;
  private final String mend;

  SyntaxErrorKind(String says, String mend) {
    this.says = says;
    this.mend = mend;
  }

  static SyntaxErrorKind of(FrameworkError defect) {
    return Arrays.stream(values()).filter(defect::is).findFirst().orElse(OTHER);
  }

  String message(FrameworkError defect) {
    return interpolate(says, defect);
  }

  String suggestedFix(FrameworkError defect) {
    return interpolate(mend, defect);
  }

  private static String interpolate(String words, FrameworkError defect) {
    return words.replace("%1", defect.argument(1)).replace("%2", defect.argument(2)) + ".";
  }
}
