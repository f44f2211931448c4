package org.candour.document.write.pdf;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Bidi;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.candour.document.write.drawing.ShapedText;

/**
 * Prints words that the embedded font cannot, such as Urdu, Bengali or Chinese names, as inline
 * images with the words as their alternative text.
 */
record OtherScripts(Typeface face) {
  /** The most such letters in one answer or cell. It bounds the memory that their images take. */
  private static final int MAX_LETTERS = 5_000;

  /** The letters in one image. A line can only break between images. */
  private static final int LEFT_TO_RIGHT_PIECE = 8;

  private static final int RIGHT_TO_LEFT_PIECE = 45;

  /** The height of an image above and below the baseline, as a share of the font size. */
  private static final double ASCENT = 1.05;

  private static final double DESCENT = 0.5;

  /** What may stand between two right-to-left words without ending their run. */
  private static final String NEUTRAL = " \u00a0,.:-/()!?0123456789";

  /** Returns whether every letter of the text is printed, in either way. */
  boolean canPrint(String text) {
    List<String> runs = runs(text);
    return isShort(runs) && runs.stream().allMatch(ShapedText::canShape);
  }

  /** Returns the characters that are lost. If each has a font but not all together, the first. */
  IntStream lost(String text) {
    if (canPrint(text)) {
      return IntStream.empty();
    }
    List<String> runs = runs(text);
    List<String> failing =
        isShort(runs)
            ? runs.stream().distinct().filter(run -> !ShapedText.canShape(run)).toList()
            : runs;
    int[] missing =
        failing.stream()
            .flatMapToInt(String::codePoints)
            .distinct()
            .filter(letter -> !canPrint(Character.toString(letter)))
            .toArray();
    return missing.length > 0 ? IntStream.of(missing) : IntStream.of(failing.get(0).codePointAt(0));
  }

  private List<String> runs(String text) {
    List<String> runs = new ArrayList<>();
    for (int at = 0; at < text.length(); ) {
      int end = endOfRun(text, at);
      if (end > at) {
        runs.add(text.substring(at, end));
      }
      at = end > at ? end : text.offsetByCodePoints(at, 1);
    }
    return runs;
  }

  private static boolean isShort(List<String> runs) {
    return runs.stream().mapToInt(String::length).sum() <= MAX_LETTERS;
  }

  /** Replaces such words in the text of the markup, and leaves its tags as they are. */
  String replaceIn(String html) {
    StringBuilder out = new StringBuilder(html.length());
    for (int at = 0; at < html.length(); ) {
      int tag = html.indexOf('<', at);
      int next = tag < 0 ? html.length() : html.indexOf('>', tag) + 1;
      int textEnd = tag < 0 ? next : tag;
      replaceInText(html.substring(at, textEnd), out);
      out.append(html, textEnd, next);
      at = next;
    }
    return out.toString();
  }

  private void replaceInText(String text, StringBuilder out) {
    List<String> runs = runs(text);
    if (!isShort(runs)) {
      int from = text.indexOf(runs.get(0));
      String last = runs.get(runs.size() - 1);
      out.append(text, 0, from).append(ShapedText.UNPRINTABLE);
      out.append(text, text.lastIndexOf(last) + last.length(), text.length());
      return;
    }
    int at = 0;
    for (String run : runs) {
      int from = text.indexOf(run, at);
      out.append(text, at, from).append(images(run));
      at = from + run.length();
    }
    out.append(text, at, text.length());
  }

  /** Returns the end of the run that starts here, or the same position if none does. */
  private int endOfRun(String text, int start) {
    if (face.canRender(text.codePointAt(start))) {
      return start;
    }
    boolean rightToLeft = isRightToLeft(Character.toString(text.codePointAt(start)));
    int end = start;
    for (int at = start; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      int letter = text.codePointAt(at);
      if (!face.canRender(letter) || isJoiner(letter)) {
        end = text.offsetByCodePoints(at, 1);
      } else if (!rightToLeft || NEUTRAL.indexOf(letter) < 0) {
        break;
      }
    }
    return end;
  }

  private static boolean isJoiner(int codePoint) {
    return Character.UnicodeScript.of(codePoint) == Character.UnicodeScript.INHERITED;
  }

  private static boolean isRightToLeft(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }

  private static String images(String run) {
    boolean rightToLeft = isRightToLeft(run);
    List<String> images = new ArrayList<>();
    for (String piece : pieces(run, rightToLeft ? RIGHT_TO_LEFT_PIECE : LEFT_TO_RIGHT_PIECE)) {
      Optional<ShapedText> shaped = ShapedText.of(piece);
      if (shaped.isEmpty()) {
        return ShapedText.UNPRINTABLE;
      }
      images.add(image(piece, shaped.get()));
    }
    // two right-to-left pieces on one line would be read in the wrong order
    return String.join(rightToLeft ? "<br/>" : "", images);
  }

  /** Splits a run where its script allows a line break, or else between letters. */
  private static List<String> pieces(String run, int letters) {
    BreakIterator breaks = BreakIterator.getLineInstance(Locale.ROOT);
    breaks.setText(run);
    List<String> pieces = new ArrayList<>();
    for (int from = 0; from < run.length(); ) {
      int to = from + letters >= run.length() ? run.length() : breaks.following(from + letters);
      if (to - from > 2 * RIGHT_TO_LEFT_PIECE) {
        to = run.offsetByCodePoints(from, RIGHT_TO_LEFT_PIECE);
      }
      pieces.add(run.substring(from, to));
      from = to;
    }
    return pieces;
  }

  private static String image(String text, ShapedText shaped) {
    double left = Math.min(0, shaped.outline().getBounds2D().getMinX());
    double right = Math.max(shaped.width(), shaped.outline().getBounds2D().getMaxX());
    BufferedImage image =
        new BufferedImage(
            (int) Math.ceil(right - left) + 1,
            (int) Math.ceil((ASCENT + DESCENT) * ShapedText.SIZE),
            BufferedImage.TYPE_INT_ARGB);
    Graphics2D canvas = image.createGraphics();
    canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    canvas.setColor(Color.BLACK);
    canvas.translate(-left, ASCENT * ShapedText.SIZE);
    canvas.fill(shaped.outline());
    canvas.dispose();
    // The renderer enlarges an image to its own max-width, so a box around it takes the limit.
    return String.format(
        Locale.ROOT,
        "<bdi style=\"display: inline-block; width: %.2fem; max-width: 100%%\">"
            + "<img alt=\"%s\" style=\"width: 100%%; vertical-align: -%.2fem\" src=\"%s%s\"/></bdi>",
        image.getWidth() / ShapedText.SIZE,
        text,
        DESCENT,
        BookletHtmlBuilder.EMBEDDED_PNG,
        Base64.getEncoder().encodeToString(png(image)));
  }

  private static byte[] png(BufferedImage image) {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
      ImageIO.write(image, "png", out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return png.toByteArray();
  }
}
