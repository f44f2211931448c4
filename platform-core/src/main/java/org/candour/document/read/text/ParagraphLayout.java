package org.candour.document.read.text;

/** The indents, spacing and frame of a paragraph, in points. */
final class ParagraphLayout {
  double indent;
  double firstLine;
  double before;
  double after;

  // each is 0 unless it is fixed
  double frameWidth;
  double frameHeight;

  ParagraphLayout copy() {
    ParagraphLayout copy = new ParagraphLayout();
    copy.indent = indent;
    copy.firstLine = firstLine;
    copy.before = before;
    copy.after = after;
    copy.frameWidth = frameWidth;
    copy.frameHeight = frameHeight;
    return copy;
  }
}
