package org.candour.document.write.drawing;

import java.awt.Font;
import java.awt.GraphicsEnvironment;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.TextAttribute;
import java.awt.font.TextLayout;
import java.lang.Character.UnicodeScript;
import java.text.AttributedString;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A line of text as outlines, joined and ordered as its script requires. The PDF library cannot
 * shape Arabic or Indic scripts, and the bundled font lacks them, so this uses the JDK's text
 * layout and the fonts installed on the server.
 *
 * @param outline starts at the origin, on the baseline, for a font of {@link #SIZE}
 */
public record ShapedText(Shape outline, double width) {
  public static final float SIZE = 48;

  /** Stands for letters that no installed font has. */
  public static final String UNPRINTABLE = "[letters that cannot be printed]";

  private static final FontRenderContext CONTEXT = new FontRenderContext(null, true, true);
  private static final List<String> PREFERRED =
      List.of("Noto Naskh Arabic", "Noto Sans CJK SC", "Noto Sans", "WenQuanYi", "DejaVu Sans");

  /** The font that last suited each script. Searching all the fonts opens each of them. */
  private static final Map<UnicodeScript, Font> LAST_USED = new ConcurrentHashMap<>();

  private static final class Installed {
    static final List<Font> FONTS = load();

    private static List<Font> load() {
      try {
        return Arrays.stream(GraphicsEnvironment.getLocalGraphicsEnvironment().getAllFonts())
            .filter(font -> !font.getName().matches("(?i).*(bold|italic|oblique|mono).*"))
            // a logical font mixes typefaces within a word, which breaks the joins
            .filter(font -> !font.getName().matches("(Dialog|DialogInput|SansSerif|Serif)\\..*"))
            .sorted(Comparator.comparingInt(Installed::rank).thenComparing(Font::getName))
            .map(font -> font.deriveFont(SIZE))
            .toList();
      } catch (RuntimeException | LinkageError | InternalError e) { // a server without fontconfig
        return List.of();
      }
    }

    private static int rank(Font font) {
      int rank = 0;
      while (rank < PREFERRED.size() && !font.getName().startsWith(PREFERRED.get(rank))) {
        rank++;
      }
      return rank;
    }
  }

  /** Returns whether the installed fonts have every letter. */
  public static boolean canShape(String text) {
    return withFonts(text).isPresent();
  }

  /** Shapes a line, or returns empty if the installed fonts lack one of its letters. */
  public static Optional<ShapedText> of(String line) {
    return withFonts(line)
        .map(text -> new TextLayout(text.getIterator(), CONTEXT))
        .map(layout -> new ShapedText(layout.getOutline(null), layout.getAdvance()));
  }

  private static Optional<AttributedString> withFonts(String line) {
    if (line.isEmpty()) {
      return Optional.empty();
    }
    AttributedString text = new AttributedString(line);
    for (int from = 0; from < line.length(); ) {
      UnicodeScript script = UnicodeScript.of(line.codePointAt(from));
      int to = from;
      while (to < line.length() && continues(script, line.codePointAt(to))) {
        to = line.offsetByCodePoints(to, 1);
      }
      Optional<Font> font = fontFor(script, line.substring(from, to));
      if (font.isEmpty()
          && to > line.offsetByCodePoints(from, 1)
          && script == UnicodeScript.COMMON) {
        to = line.offsetByCodePoints(from, 1); // unrelated signs need not share a font
        font = fontFor(script, line.substring(from, to));
      }
      if (font.isEmpty()) {
        return Optional.empty();
      }
      text.addAttribute(TextAttribute.FONT, font.get(), from, to);
      from = to;
    }
    return Optional.of(text);
  }

  private static boolean continues(UnicodeScript script, int codePoint) {
    UnicodeScript next = UnicodeScript.of(codePoint);
    return next == script
        || next == UnicodeScript.INHERITED
        || Character.getType(codePoint) == Character.MODIFIER_LETTER; // such as the Arabic tatweel
  }

  private static Optional<Font> fontFor(UnicodeScript script, String letters) {
    Font last = LAST_USED.get(script);
    if (last != null && last.canDisplayUpTo(letters) < 0) {
      return Optional.of(last);
    }
    Optional<Font> found =
        Installed.FONTS.stream().filter(font -> font.canDisplayUpTo(letters) < 0).findFirst();
    found.ifPresent(font -> LAST_USED.putIfAbsent(script, font));
    return found;
  }
}
