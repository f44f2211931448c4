package org.candour.document.read.inspect;

import java.awt.geom.AffineTransform;
import java.awt.geom.NoninvertibleTransformException;
import java.awt.geom.Point2D;
import java.io.IOException;
import java.io.StringWriter;
import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.form.PDTransparencyGroup;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;

/**
 * Reads a page's letters in the order in which they are drawn. Gaps are measured along each
 * letter's own baseline, so text is read at any angle, and a raised footnote number is a word of
 * its own.
 */
final class GlyphReader extends PDFTextStripper {
  /** Distances, as shares of the font size. */
  private static final double WORD_GAP = 0.14;

  private static final double RAISED = 0.15;
  private static final double NEW_LINE = 0.7;

  private static final Pattern NOT_LETTERS = Pattern.compile("\\P{L}+");

  private final StringBuilder drawn = new StringBuilder();
  private final Set<COSStream> forms;
  private AffineTransform fromPreviousEnd = new AffineTransform();
  private boolean unreadableFont;
  private int inlinePictures;

  /** Reads a page, and adds the forms that it draws to the set. */
  GlyphReader(PDPage page, Set<COSStream> forms) throws IOException {
    this.forms = forms;
    output = new StringWriter();
    setSortByPosition(true);
    setShouldSeparateByBeads(false);
    setStartPage(getCurrentPageNo());
    processPage(page);
  }

  /** Returns the text, then any line that has other words when its letters are read by position. */
  String text() {
    Set<String> words = wordsOf(drawn.toString()).collect(Collectors.toSet());
    return Stream.concat(
            Stream.of(drawn.toString()),
            output.toString().lines().filter(line -> !wordsOf(line).allMatch(words::contains)))
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> wordsOf(String text) {
    return NOT_LETTERS
        .splitAsStream(Normalizer.normalize(text, Normalizer.Form.NFKC))
        .filter(word -> !word.isEmpty());
  }

  boolean hasUnreadableFont() {
    return unreadableFont;
  }

  int inlinePictures() {
    return inlinePictures;
  }

  @Override
  protected void showGlyph(Matrix matrix, PDFont font, int code, Vector displacement)
      throws IOException {
    Point2D gap = fromPreviousEnd.transform(matrix.transformPoint(0, 0), null);
    if (Math.abs(gap.getY()) > NEW_LINE || gap.getX() < -1) {
      drawn.append('\n');
    } else if (Math.abs(gap.getY()) > RAISED || gap.getX() > WORD_GAP) {
      drawn.append(' ');
    }
    String letters = font.toUnicode(code);
    unreadableFont |= letters == null;
    drawn.append(letters == null ? "\ufffd" : letters);
    AffineTransform end = matrix.createAffineTransform();
    end.translate(displacement.getX(), displacement.getY());
    try {
      fromPreviousEnd = end.createInverse();
    } catch (NoninvertibleTransformException noSize) {
      fromPreviousEnd = AffineTransform.getScaleInstance(0, 0);
    }
    super.showGlyph(matrix, font, code, displacement);
  }

  @Override
  public void showForm(PDFormXObject form) throws IOException {
    forms.add(form.getCOSObject());
    super.showForm(form);
  }

  @Override
  public void showTransparencyGroup(PDTransparencyGroup form) throws IOException {
    forms.add(form.getCOSObject());
    super.showTransparencyGroup(form);
  }

  @Override
  protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
    if (operator.getName().equals("BI")) {
      inlinePictures++;
    }
    super.processOperator(operator, operands);
  }
}
