package org.candour.document.read.visible;

import java.awt.Rectangle;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.rendering.PageDrawer;
import org.apache.pdfbox.rendering.PageDrawerParameters;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;

/** Renders each page of a PDF with and without its text, to measure what each glyph adds. */
final class GlyphCamera extends PDFRenderer {

  private static final int SCALE = 2;
  private static final double DIGIT_HEIGHT = 0.7;

  /**
   * One drawn character.
   *
   * @param box in points, measured down from the top of the first page
   * @param contrast the greatest change that text makes to a colour channel in the box
   * @param inkHeight the height of the pixels that change, in points
   * @param crossed whether a line runs through its middle
   */
  record Glyph(
      char character,
      boolean symbolic,
      boolean upright,
      Rectangle2D box,
      int contrast,
      double inkHeight,
      boolean crossed) {}

  private record Placed(String text, String font, AffineTransform matrix, double width) {}

  private final List<Placed> placed = new ArrayList<>();
  private boolean withText;

  private GlyphCamera(PDDocument document) {
    super(document);
  }

  /** Returns every glyph but spaces, in the order of drawing. */
  static List<Glyph> glyphs(Path pdf) throws IOException {
    List<Glyph> glyphs = new ArrayList<>();
    try (PDDocument document = Loader.loadPDF(pdf.toFile())) {
      GlyphCamera camera = new GlyphCamera(document);
      double top = 0;
      for (int page = 0; page < document.getNumberOfPages(); page++) {
        BufferedImage bare = camera.picture(page, false);
        BufferedImage full = camera.picture(page, true);
        double height = document.getPage(page).getMediaBox().getHeight();
        for (Placed glyph : camera.placed) {
          glyphs.addAll(measure(glyph, top, height, bare, full));
        }
        top += height;
      }
    }
    return glyphs;
  }

  private BufferedImage picture(int page, boolean text) throws IOException {
    withText = text;
    placed.clear();
    return renderImage(page, SCALE);
  }

  @Override
  protected PageDrawer createPageDrawer(PageDrawerParameters parameters) throws IOException {
    return new PageDrawer(parameters) {
      @Override
      protected void showGlyph(Matrix matrix, PDFont font, int code, Vector advance)
          throws IOException {
        if (withText) {
          placed.add(
              new Placed(
                  Optional.ofNullable(font.toUnicode(code)).orElse("?"),
                  font.getName(),
                  matrix.createAffineTransform(),
                  advance.getX()));
          super.showGlyph(matrix, font, code, advance);
        }
      }
    };
  }

  private static List<Glyph> measure(
      Placed glyph, double top, double height, BufferedImage bare, BufferedImage full) {
    Rectangle2D box =
        glyph
            .matrix()
            .createTransformedShape(new Rectangle2D.Double(0, 0, glyph.width(), DIGIT_HEIGHT))
            .getBounds2D();
    Rectangle pixels =
        new AffineTransform(SCALE, 0, 0, -SCALE, 0, height * SCALE)
            .createTransformedShape(box)
            .getBounds()
            .intersection(bare.getRaster().getBounds());
    int contrast = 0;
    int inkedRows = 0;
    for (int y = pixels.y; y < pixels.getMaxY(); y++) {
      int inRow = 0;
      for (int x = pixels.x; x < pixels.getMaxX(); x++) {
        inRow = Math.max(inRow, difference(bare.getRGB(x, y), full.getRGB(x, y)));
      }
      contrast = Math.max(contrast, inRow);
      inkedRows += inRow > 0 ? 1 : 0;
    }
    box.setRect(box.getX(), top + height - box.getMaxY(), box.getWidth(), box.getHeight());
    List<Glyph> glyphs = new ArrayList<>();
    String text = glyph.text().replaceAll("[\\s\\p{Z}]", "");
    for (int i = 0; i < text.length(); i++) {
      glyphs.add(
          new Glyph(
              text.charAt(i),
              glyph.font().contains("Symbol"),
              glyph.matrix().getShearY() == 0,
              box,
              contrast,
              (double) inkedRows / SCALE,
              isCrossed(bare, pixels)));
    }
    return glyphs;
  }

  private static boolean isCrossed(BufferedImage bare, Rectangle box) {
    int x = box.x + box.width / 2;
    return !box.isEmpty()
        && IntStream.range(box.height / 3, box.height * 4 / 5)
            .map(down -> bare.getRGB(x, box.y + down))
            .anyMatch(
                colour ->
                    difference(colour, bare.getRGB(x, box.y)) > 40
                        && difference(colour, bare.getRGB(x, box.y + box.height - 1)) > 40);
  }

  private static int difference(int one, int other) {
    int most = 0;
    for (int shift = 0; shift < 24; shift += 8) {
      most = Math.max(most, Math.abs(((one >> shift) & 0xFF) - ((other >> shift) & 0xFF)));
    }
    return most;
  }
}
