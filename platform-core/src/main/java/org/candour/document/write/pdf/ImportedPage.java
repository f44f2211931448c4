package org.candour.document.write.pdf;

import java.io.IOException;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDPageContentStream.AppendMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.PDXObject;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.util.Matrix;

/**
 * A page of an attached file, or an image, as a graphic to draw on a booklet page.
 *
 * @param rotation the clockwise rotation in degrees that makes it upright
 * @param mirrored whether it is flipped from left to right before it is rotated
 */
record ImportedPage(PDXObject graphic, float width, float height, int rotation, boolean mirrored) {
  /** The margins reserved for the protective marking, page number and caption, in points. */
  private static final float SIDE = 40;

  private static final float TOP = 92;
  private static final float ABOVE_CAPTION = 66;
  private static final float BOTTOM = 48;

  static ImportedPage of(PDFormXObject page, int turn) {
    return new ImportedPage(
        page, page.getBBox().getWidth(), page.getBBox().getHeight(), turn, false);
  }

  static ImportedPage of(PDImageXObject picture) {
    return new ImportedPage(picture, picture.getWidth(), picture.getHeight(), 0, false);
  }

  ImportedPage rotated(int degrees) {
    return new ImportedPage(graphic, width, height, degrees, mirrored);
  }

  ImportedPage stretched(double vertically) {
    return new ImportedPage(graphic, width, (float) (height * vertically), rotation, mirrored);
  }

  /** Applies one of the eight orientations of TIFF and Exif. */
  ImportedPage oriented(int orientation) {
    int degrees =
        switch (orientation) {
          case 3, 4 -> 180;
          case 6, 7 -> 90;
          case 5, 8 -> 270;
          default -> 0;
        };
    boolean flipped = orientation == 2 || orientation == 4 || orientation == 5 || orientation == 7;
    return new ImportedPage(graphic, width, height, degrees, flipped);
  }

  private float uprightWidth() {
    return rotation % 180 == 0 ? width : height;
  }

  private float uprightHeight() {
    return rotation % 180 == 0 ? height : width;
  }

  boolean isLandscape() {
    return uprightWidth() > uprightHeight();
  }

  /** Draws it as large as will fit, marked as an artifact so that screen readers skip it. */
  void drawOn(PDDocument booklet, PDPage page, float captionHeight) throws IOException {
    PDRectangle box = page.getMediaBox();
    float roomWide = box.getWidth() - 2 * SIDE;
    float roomHigh = box.getHeight() - Math.max(TOP, ABOVE_CAPTION + captionHeight) - BOTTOM;
    float scale = Math.min(roomWide / uprightWidth(), roomHigh / uprightHeight());
    try (PDPageContentStream draw =
        new PDPageContentStream(booklet, page, AppendMode.APPEND, true, true)) {
      draw.beginMarkedContent(COSName.ARTIFACT);
      draw.saveGraphicsState();
      draw.transform(
          new Matrix(
              scale,
              0,
              0,
              scale,
              SIDE + (roomWide - uprightWidth() * scale) / 2,
              BOTTOM + roomHigh - uprightHeight() * scale));
      draw.transform(upright());
      if (mirrored) {
        draw.transform(new Matrix(-1, 0, 0, 1, width, 0));
      }
      if (graphic instanceof PDFormXObject form) {
        draw.drawForm(form);
      } else if (graphic instanceof PDImageXObject picture) {
        draw.drawImage(picture, 0, 0, width, height);
      }
      draw.restoreGraphicsState();
      draw.endMarkedContent();
    }
  }

  private Matrix upright() {
    return switch (rotation) {
      case 90 -> new Matrix(0, -1, 1, 0, 0, uprightHeight());
      case 180 -> new Matrix(-1, 0, 0, -1, uprightWidth(), uprightHeight());
      case 270 -> new Matrix(0, 1, -1, 0, uprightWidth(), 0);
      default -> new Matrix();
    };
  }
}
