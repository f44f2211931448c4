package org.candour.document.write.drawing;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.Bidi;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.GlyphData;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.candour.document.ControlCharacters;

/**
 * Writes a drawing as PNG. Text is drawn from the outlines of the bundled font, because a server
 * may have no system fonts.
 */
record PngWriter(Graphics2D canvas, TrueTypeFont normal, TrueTypeFont bold) {
  private static final String FONTS = "/net/sf/jasperreports/fonts/dejavu/";
  private static final double MAX_SCALE = 2;

  /** Bounds the memory that the image of a very large drawing takes. */
  private static final double MAX_PIXELS = 6_000_000;

  static byte[] write(Drawing drawing) {
    double scale = Math.min(MAX_SCALE, Math.sqrt(MAX_PIXELS / drawing.width() / drawing.height()));
    BufferedImage image =
        new BufferedImage(
            (int) (drawing.width() * scale),
            (int) (drawing.height() * scale),
            BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = image.createGraphics();
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    try (TrueTypeFont normal = font("DejaVuSansCondensed.ttf");
        TrueTypeFont bold = font("DejaVuSansCondensed-Bold.ttf");
        ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
      canvas.setColor(Color.WHITE);
      canvas.fillRect(0, 0, image.getWidth(), image.getHeight());
      canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
      canvas.scale(scale, scale);
      PngWriter writer = new PngWriter(canvas, normal, bold);
      for (Drawing.Shape shape : drawing.shapes()) {
        writer.draw(shape);
      }
      ImageIO.write(image, "png", out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      canvas.dispose();
    }
    return png.toByteArray();
  }

  private static TrueTypeFont font(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(PngWriter.class.getResourceAsStream(FONTS + name), name)) {
      return new TTFParser().parse(new RandomAccessReadBuffer(in));
    }
  }

  private void draw(Drawing.Shape shape) throws IOException {
    if (shape instanceof Drawing.Circle circle) {
      int radius = circle.radius();
      paint(
          new Ellipse2D.Double(
              circle.x() - radius, circle.y() - radius, 2.0 * radius, 2.0 * radius),
          circle.fill(),
          circle.stroke(),
          false);
    } else if (shape instanceof Drawing.Polygon polygon) {
      Path2D path = path(polygon.points());
      path.closePath();
      paint(path, polygon.fill(), polygon.stroke(), false);
    } else if (shape instanceof Drawing.Line line) {
      paint(path(line.points()), Drawing.NONE, line.stroke(), line.dashed());
    } else if (shape instanceof Drawing.Label label) {
      paint(outline(label), label.fill(), Drawing.NONE, false);
    }
  }

  private void paint(Shape shape, String fill, String stroke, boolean dashed) {
    if (!fill.equals(Drawing.NONE)) {
      canvas.setColor(Color.decode(fill));
      canvas.fill(shape);
    }
    if (!stroke.equals(Drawing.NONE)) {
      canvas.setColor(Color.decode(stroke));
      canvas.setStroke(
          new BasicStroke(
              Drawing.STROKE_WIDTH,
              BasicStroke.CAP_BUTT,
              BasicStroke.JOIN_MITER,
              4,
              dashed ? new float[] {6, 4} : null,
              0));
      canvas.draw(shape);
    }
  }

  private static Path2D path(List<Drawing.Point> points) {
    Path2D path = new Path2D.Double();
    path.moveTo(points.get(0).x(), points.get(0).y());
    points.stream().skip(1).forEach(point -> path.lineTo(point.x(), point.y()));
    return path;
  }

  private static boolean needsShaping(String text, CmapLookup letters) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length())
        || text.codePoints().anyMatch(letter -> letters.getGlyphId(letter) == 0);
  }

  private static Shape outline(Drawing.Label label, ShapedText text) {
    double scale = label.size() / (double) ShapedText.SIZE;
    double left = label.x() - (label.centred() ? text.width() * scale / 2 : 0);
    return new AffineTransform(scale, 0, 0, scale, left, label.y())
        .createTransformedShape(text.outline());
  }

  private Shape outline(Drawing.Label label) throws IOException {
    TrueTypeFont font = label.bold() ? bold : normal;
    String wording = ControlCharacters.toWhitespace(label.text()).replaceAll("\\s", " ");
    if (needsShaping(wording, font.getUnicodeCmapLookup())) {
      Optional<ShapedText> shaped = ShapedText.of(wording);
      if (shaped.isPresent()) {
        return outline(label, shaped.get());
      }
      wording = "[cannot be printed]";
    }
    Path2D text = new Path2D.Double();
    int advance = 0;
    for (int codePoint : wording.codePoints().toArray()) {
      int id = font.getUnicodeCmapLookup().getGlyphId(codePoint);
      GlyphData glyph = font.getGlyph().getGlyph(id);
      if (glyph != null) {
        text.append(
            glyph.getPath().getPathIterator(AffineTransform.getTranslateInstance(advance, 0)),
            false);
      }
      advance += font.getAdvanceWidth(id);
    }
    double scale = (double) label.size() / font.getUnitsPerEm();
    double left = label.x() - (label.centred() ? advance * scale / 2 : 0);
    return new AffineTransform(scale, 0, 0, -scale, left, label.y()).createTransformedShape(text);
  }
}
