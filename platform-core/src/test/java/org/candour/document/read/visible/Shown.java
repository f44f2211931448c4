package org.candour.document.read.visible;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.candour.document.read.visible.GlyphCamera.Glyph;

/**
 * What the rendered page shows of a sample.
 *
 * @param text with {@link #SIGN} for each character of a symbol font, which a PDF does not identify
 * @param rise points above the baseline of the text before it
 * @param reduced whether it is as small as a superscript
 * @param column the name of its column, or empty
 */
record Shown(
    Sight sight, String text, boolean struck, double rise, boolean reduced, String column) {

  static final char SIGN = '¤';

  /** Between plainly seen and plainly unseen, a reader may decide either way. */
  enum Sight {
    UNSEEN,
    DOUBTFUL,
    SEEN
  }

  static List<Shown> in(Path pdf, List<Sample> samples) throws IOException {
    List<Glyph> glyphs = GlyphCamera.glyphs(pdf);
    StringBuilder typed = new StringBuilder();
    glyphs.forEach(glyph -> typed.append(typed(glyph)));
    Map<Integer, List<Glyph>> places = places(glyphs, typed);
    assertThat(places.keySet())
        .as("labels in %s", pdf)
        .containsAll(samples.stream().map(Sample::number).toList());
    List<Shown> all = new ArrayList<>();
    for (Sample sample : samples) {
      List<Glyph> place = places.get(sample.number());
      // Shadows are drawn first.
      int at = typed.lastIndexOf(sample.word());
      if (sample.wholeLine()) {
        all.add(new Shown(sight(place), text(place), false, 0, false, ""));
      } else if (at < 0) {
        all.add(new Shown(Sight.UNSEEN, "", false, 0, false, ""));
      } else {
        all.add(word(glyphs.subList(at, at + sample.word().length()), place));
      }
    }
    return all;
  }

  private static char typed(Glyph glyph) {
    char drawn = glyph.character();
    return drawn == 'M' || drawn == 'μ' ? 'm' : drawn >> 8 == 0xF0 ? (char) (drawn & 0xFF) : drawn;
  }

  /** Returns the glyphs between each label and the next. */
  private static Map<Integer, List<Glyph>> places(List<Glyph> glyphs, CharSequence typed) {
    Map<Integer, List<Glyph>> places = new HashMap<>();
    NavigableMap<Double, List<Glyph>> below =
        new TreeMap<>(Map.of(Double.NEGATIVE_INFINITY, new ArrayList<>()));
    List<Glyph> others = new ArrayList<>();
    int from = 0;
    for (Matcher label = Sample.LABEL.matcher(typed); label.find(); from = label.end()) {
      others.addAll(glyphs.subList(from, label.start()));
      below.put(
          glyphs.get(label.start()).box().getMaxY(),
          places.computeIfAbsent(Integer.valueOf(label.group(1)), number -> new ArrayList<>()));
    }
    others.addAll(glyphs.subList(from, glyphs.size()));
    others.forEach(glyph -> below.floorEntry(glyph.box().getMaxY()).getValue().add(glyph));
    return places;
  }

  private static Shown word(List<Glyph> word, List<Glyph> place) {
    List<Glyph> digits = word.subList(1, word.size());
    Rectangle2D start = word.get(0).box();
    List<Glyph> near = word.get(0).upright() ? place : List.of();
    double rise =
        near.stream()
            .filter(
                glyph ->
                    Sample.LEAD.charAt(0) == glyph.character()
                        && glyph.box().getMaxX() < start.getX())
            .filter(lead -> isReduced(start) || !isReduced(lead.box()))
            .mapToDouble(lead -> lead.box().getMaxY() - start.getMaxY())
            .filter(points -> Math.abs(points) < 11) // on the same line
            .findFirst()
            .orElse(0);
    String column =
        near.stream()
            .filter(
                glyph ->
                    Sample.COLUMNS.contains(text(List.of(glyph)))
                        && Math.abs(glyph.box().getX() - start.getX()) < 20)
            .map(glyph -> text(List.of(glyph)))
            .findFirst()
            .orElse("");
    return new Shown(
        sight(digits),
        text(word.subList(0, 1))
            + digits.stream()
                .map(glyph -> String.valueOf(typed(glyph)))
                .collect(Collectors.joining()),
        digits.stream().allMatch(Glyph::crossed),
        rise,
        isReduced(start),
        column);
  }

  private static boolean isReduced(Rectangle2D box) {
    return box.getHeight() < 5;
  }

  private static Sight sight(List<Glyph> glyphs) {
    if (glyphs.isEmpty()) {
      return Sight.UNSEEN;
    }
    Rectangle2D extent =
        glyphs.stream().map(Glyph::box).reduce(Rectangle2D::createUnion).orElseThrow();
    double pitch = Math.max(extent.getWidth(), extent.getHeight()) / glyphs.size();
    List<Sight> each =
        glyphs.stream()
            .map(
                glyph -> {
                  double size = Math.min(glyph.inkHeight(), 1.5 * glyph.box().getWidth());
                  if (glyph.contrast() < 12 || size <= 1.5) {
                    return Sight.UNSEEN;
                  }
                  return glyph.contrast() < 48 || size < 3.5 || pitch < 2.5
                      ? Sight.DOUBTFUL
                      : Sight.SEEN;
                })
            .sorted()
            .toList();
    return each.get(each.size() / 2);
  }

  private static String text(List<Glyph> glyphs) {
    return glyphs.stream()
        .map(glyph -> String.valueOf(glyph.symbolic() ? SIGN : glyph.character()))
        .collect(Collectors.joining());
  }
}
