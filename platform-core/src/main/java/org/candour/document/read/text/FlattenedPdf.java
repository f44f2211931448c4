package org.candour.document.read.text;

import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDPageContentStream.AppendMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.graphics.blend.BlendMode;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.state.PDExtendedGraphicsState;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.util.Matrix;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;

/**
 * A PDF whose form answers and annotations are drawn into its pages, as a PDF reader draws them.
 * Many programs save neither with an appearance, and leave that to the reader.
 */
public final class FlattenedPdf implements AutoCloseable {

  /** Annotations that draw nothing unless they have an appearance. */
  private static final Set<String> UNDRAWN = Set.of("Link", "Widget", "Screen");

  /** Something that a PDF reader offers and the flattened pages do not. */
  public enum Loss {
    FORM_ANSWERS,
    MARKS,
    COMMENTS,
    EMBEDDED_FILES
  }

  private final PDDocument document;
  private final Set<Loss> losses = EnumSet.noneOf(Loss.class);
  private boolean formDrawn;

  private FlattenedPdf(PDDocument document) {
    this.document = document;
  }

  public static FlattenedPdf open(byte[] file) throws IOException, UnreadableFileException {
    try {
      return new FlattenedPdf(Loader.loadPDF(file));
    } catch (InvalidPasswordException | LinkageError e) {
      // certificate encryption needs an optional library that is not bundled
      throw new UnreadableFileException(Reason.LOCKED);
    }
  }

  public PDDocument document() {
    return document;
  }

  public int pageCount() {
    return document.getNumberOfPages();
  }

  /** Returns what is lost from the pages flattened so far. */
  public Set<Loss> losses() {
    COSDictionary names = catalog().getCOSDictionary(COSName.NAMES);
    if (names != null && names.containsKey(COSName.EMBEDDED_FILES)) {
      losses.add(Loss.EMBEDDED_FILES);
    }
    return Set.copyOf(losses);
  }

  /** Returns whether the pages only stand in for a dynamic (XFA) form or a portfolio of files. */
  public boolean hasOnlyPlaceholderPages() {
    PDAcroForm form = document.getDocumentCatalog().getAcroForm(null);
    return catalog().containsKey("Collection")
        || catalog().getBoolean("NeedsRendering", false)
        || (form != null && form.xfaIsDynamic());
  }

  private COSDictionary catalog() {
    return document.getDocumentCatalog().getCOSObject();
  }

  /** Flattens a page, which must be done once only, and returns what it then shows and hides. */
  public PageScan flatten(int index) throws IOException {
    if (!formDrawn && !FormAppearances.draw(document)) {
      losses.add(Loss.FORM_ANSWERS);
    }
    formDrawn = true;
    PDPage page = document.getPage(index);
    Layers layers = new Layers(document);
    List<PDAnnotation> shown =
        page.getAnnotations(
            mark ->
                !mark.isHidden()
                    && !mark.isNoView()
                    && !"Popup".equals(mark.getSubtype())
                    && mark.getRectangle() != null
                    && !layers.hides(mark.getOptionalContent()));
    if (!shown.isEmpty()) {
      try (PDPageContentStream ink =
          new PDPageContentStream(document, page, AppendMode.APPEND, true, true)) {
        for (PDAnnotation mark : shown) {
          draw(mark, ink);
        }
      }
    }
    page.getCOSObject().removeItem(COSName.ANNOTS);
    return scan(page);
  }

  /** Returns what a flattened page shows and hides. */
  public PageScan scan(PDPage page) throws IOException {
    return new PageScanner(page, new Layers(document)).scan();
  }

  private void draw(PDAnnotation mark, PDPageContentStream ink) throws IOException {
    String kind = String.valueOf(mark.getSubtype());
    if (kind.equals("FileAttachment")) {
      losses.add(Loss.EMBEDDED_FILES);
    } else if (!UNDRAWN.contains(kind)
        && !kind.equals("FreeText")
        && mark.getContents() != null
        && !mark.getContents().isBlank()) {
      losses.add(Loss.COMMENTS);
    }
    if (kind.equals("Redact")) { // marked for redaction, but not yet applied
      PDRectangle area = mark.getRectangle();
      ink.setNonStrokingColor(0f);
      ink.addRect(area.getLowerLeftX(), area.getLowerLeftY(), area.getWidth(), area.getHeight());
      ink.fill();
      losses.add(Loss.MARKS);
      return;
    }
    if (mark.getNormalAppearanceStream() == null && !UNDRAWN.contains(kind)) {
      construct(mark);
    }
    PDAppearanceStream appearance = mark.getNormalAppearanceStream();
    if (appearance != null && appearance.getBBox() != null) {
      draw(appearance, mark.getRectangle(), kind.equals("Highlight"), ink);
    }
  }

  private void construct(PDAnnotation mark) {
    try {
      mark.constructAppearances(document);
    } catch (RuntimeException e) { // such as a letter that the mark's font does not have
      mark.getCOSObject().removeItem(COSName.AP);
    }
    if (mark.getNormalAppearanceStream() == null) {
      losses.add(Loss.MARKS);
    }
  }

  private static void draw(
      PDAppearanceStream appearance, PDRectangle on, boolean highlight, PDPageContentStream ink)
      throws IOException {
    Rectangle2D drawn = appearance.getBBox().transform(appearance.getMatrix()).getBounds2D();
    if (drawn.isEmpty()) {
      return;
    }
    float x = (float) (on.getWidth() / drawn.getWidth());
    float y = (float) (on.getHeight() / drawn.getHeight());
    ink.saveGraphicsState();
    if (highlight) {
      PDExtendedGraphicsState multiply = new PDExtendedGraphicsState();
      multiply.setBlendMode(BlendMode.MULTIPLY);
      ink.setGraphicsStateParameters(multiply);
    }
    ink.transform(
        new Matrix(
            x,
            0,
            0,
            y,
            on.getLowerLeftX() - (float) drawn.getX() * x,
            on.getLowerLeftY() - (float) drawn.getY() * y));
    ink.drawForm(new PDFormXObject(appearance.getCOSObject()));
    ink.restoreGraphicsState();
  }

  @Override
  public void close() throws IOException {
    document.close();
  }
}
