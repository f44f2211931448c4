package org.candour.printing;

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
 * @param turn the clockwise rotation in degrees that makes it upright
 */
record AttachedSheet(PDXObject ink, float width, float height, int turn) {
  /** The margins reserved for the protective marking, page number and caption, in points. */
  private static final float SIDE = 40;

  private static final float TOP = 92;
  private static final float BOTTOM = 48;

  static AttachedSheet of(PDFormXObject page, int turn) {
    return new AttachedSheet(page, page.getBBox().getWidth(), page.getBBox().getHeight(), turn);
  }

  static AttachedSheet of(PDImageXObject picture, int turn) {
    return new AttachedSheet(picture, picture.getWidth(), picture.getHeight(), turn);
  }

  private float wide() {
    return turn % 180 == 0 ? width : height;
  }

  private float high() {
    return turn % 180 == 0 ? height : width;
  }

  boolean lies() {
    return wide() > high();
  }

  /** Draws it as large as will fit, marked as an artifact so that screen readers skip it. */
  void drawOn(PDDocument booklet, PDPage page) throws IOException {
    PDRectangle box = page.getMediaBox();
    float roomWide = box.getWidth() - 2 * SIDE;
    float roomHigh = box.getHeight() - TOP - BOTTOM;
    float scale = Math.min(roomWide / wide(), roomHigh / high());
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
              SIDE + (roomWide - wide() * scale) / 2,
              BOTTOM + roomHigh - high() * scale));
      draw.transform(upright());
      if (ink instanceof PDFormXObject form) {
        draw.drawForm(form);
      } else if (ink instanceof PDImageXObject picture) {
        draw.drawImage(picture, 0, 0, width, height);
      }
      draw.restoreGraphicsState();
      draw.endMarkedContent();
    }
  }

  private Matrix upright() {
    return switch (turn) {
      case 90 -> new Matrix(0, -1, 1, 0, 0, high());
      case 180 -> new Matrix(-1, 0, 0, -1, wide(), high());
      case 270 -> new Matrix(0, 1, -1, 0, wide(), 0);
      default -> new Matrix();
    };
  }
}
