package org.candour.document.write.pdf;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** A logo as a small PNG image. */
public final class Logo {

  /** The box that a logo is printed in, in millimetres. */
  private static final double BOX_WIDTH = 60;

  private static final double BOX_HEIGHT = 22;

  /** About 300 dots per inch. */
  private static final double PIXELS_PER_MILLIMETRE = 12;

  /** Limits the memory that decoding takes, since a small file can hold a huge image. */
  private static final long MAX_PIXELS = 9_000_000;

  private static final Set<String> FORMATS = Set.of("png", "jpeg");

  /** The offset of the width and height in a PNG file. */
  private static final int SIZE_OFFSET = 16;

  private final byte[] png;

  private Logo(byte[] png) {
    this.png = png;
  }

  /** Wraps the bytes that {@link #png()} returned earlier. */
  public static Logo ofStored(byte[] png) {
    return new Logo(png.clone());
  }

  /**
   * Redraws an uploaded PNG or JPEG at print size, which also drops its metadata. Empty if the file
   * is neither, is damaged or has too many pixels.
   */
  public static Optional<Logo> fromUpload(byte[] file) {
    try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
      Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
      if (!readers.hasNext()) {
        return Optional.empty();
      }
      ImageReader reader = readers.next();
      try {
        reader.setInput(in, true, true);
        boolean usable =
            FORMATS.contains(reader.getFormatName().toLowerCase(Locale.ROOT))
                && (long) reader.getWidth(0) * reader.getHeight(0) <= MAX_PIXELS;
        return usable ? Optional.of(new Logo(redraw(reader.read(0)))) : Optional.empty();
      } finally {
        reader.dispose();
      }
    } catch (IOException | RuntimeException damaged) {
      return Optional.empty();
    }
  }

  private static byte[] redraw(BufferedImage source) throws IOException {
    double scale = Math.min(1, fit(source.getWidth(), source.getHeight()) * PIXELS_PER_MILLIMETRE);
    int width = Math.max(1, (int) (source.getWidth() * scale));
    int height = Math.max(1, (int) (source.getHeight() * scale));
    BufferedImage target = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = target.createGraphics();
    try {
      canvas.setRenderingHint(
          RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BICUBIC);
      canvas.setColor(Color.WHITE);
      canvas.fillRect(0, 0, width, height);
      canvas.drawImage(source, 0, 0, width, height, null);
    } finally {
      canvas.dispose();
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      ImageIO.write(target, "png", out);
    }
    return bytes.toByteArray();
  }

  /** Returns the millimetres per pixel at which an image fills the box. */
  private static double fit(int width, int height) {
    return Math.min(BOX_WIDTH / width, BOX_HEIGHT / height);
  }

  public byte[] png() {
    return png.clone();
  }

  double widthInMillimetres() {
    return pixels(0) * fit(pixels(0), pixels(1));
  }

  double heightInMillimetres() {
    return pixels(1) * fit(pixels(0), pixels(1));
  }

  private int pixels(int dimension) {
    return ByteBuffer.wrap(png).getInt(SIZE_OFFSET + Integer.BYTES * dimension);
  }
}
