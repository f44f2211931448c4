package org.candour.document.read.text;

import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.poi.common.usermodel.fonts.FontCharset;
import org.apache.poi.util.CodePageUtil;
import org.candour.document.read.text.RtfTokens.Token;
import org.candour.document.read.visible.Appearance.Position;

/** The fonts, colours and styles of rich text, and the control words that apply them. */
final class RtfStyles {
  private static final int MAX_INHERITANCE = 20;
  private static final int HEADING_LEVELS = 9;
  private static final Set<String> STYLE_NUMBERS = Set.of("s", "cs", "ts", "ds");
  private static final Pattern ABOUT_A_STYLE =
      Pattern.compile(
          "[{}*]?|additive|s(next|link|qformat|priority|semihidden|hidden|unhideused|locked|autoupd|personal|compose|reply)");

  /** A pattern over a background. */
  record Shading(int pattern, int background, int tenThousandths) {
    static final Shading NONE = new Shading(TextFormat.NONE, TextFormat.NONE, 0);

    int colour() {
      return TextFormat.blend(pattern, background, tenThousandths / 10_000.0);
    }
  }

  /** The formatting in force, which lasts until the end of its group. */
  static final class State {
    TextFormat format = new TextFormat();
    Shading run = Shading.NONE;
    Shading paragraph = Shading.NONE;
    ParagraphLayout layout = new ParagraphLayout();
    int font;
    int depth;
    int fallbackLength = 1;
    boolean heading;
    boolean listed;

    State copy() {
      State copy = new State();
      copy.format = format.copy();
      copy.run = run;
      copy.layout = layout.copy();
      copy.paragraph = paragraph;
      copy.font = font;
      copy.depth = depth;
      copy.fallbackLength = fallbackLength;
      copy.heading = heading;
      copy.listed = listed;
      return copy;
    }
  }

  private final List<Integer> colours = new ArrayList<>();
  private final Map<Integer, String> fonts = new HashMap<>();
  private final Map<Integer, Charset> charsets = new HashMap<>();
  private final Map<Integer, List<Token>> styles = new HashMap<>();
  private final Map<Integer, Integer> parents = new HashMap<>();
  private int codePage = CodePageUtil.CP_WINDOWS_1252;
  private int defaultFont;

  /** The font or style that is being defined, or the colour so far. */
  private int entry;

  void readColours(RtfTokens tokens) {
    entry = TextFormat.NONE;
    tokens.restOfGroup(
        token -> {
          int channel = List.of("blue", "green", "red").indexOf(token.word());
          if (channel >= 0) {
            entry = Math.max(0, entry) | ((token.value() & 0xFF) << (8 * channel));
          }
          token
              .bytes()
              .chars()
              .filter(c -> c == ';')
              .forEach(
                  end -> {
                    colours.add(entry);
                    entry = TextFormat.NONE;
                  });
        });
  }

  void readFonts(RtfTokens tokens) {
    for (Token token = tokens.next(); !token.is("}"); token = tokens.next()) {
      switch (token.word()) {
        case "{" -> readFonts(tokens);
        case "*" -> {
          tokens.skipGroup();
          return;
        }
        case "f" -> entry = token.value();
        case "fcharset" -> {
          FontCharset set = FontCharset.valueOf(token.value());
          if (set == FontCharset.SYMBOL) {
            charsets.put(entry, StandardCharsets.ISO_8859_1);
          } else if (set != null && set != FontCharset.DEFAULT && set.getCharset() != null) {
            charsets.put(entry, set.getCharset());
          }
        }
        default -> fonts.merge(entry, token.bytes().replace(";", ""), String::concat);
      }
    }
  }

  void readStyles(RtfTokens tokens) {
    for (Token start = tokens.next(); !start.is("}"); start = tokens.next()) {
      if (start.is("{")) {
        List<Token> words = new ArrayList<>();
        entry = 0;
        tokens.restOfGroup(
            token -> {
              if (STYLE_NUMBERS.contains(token.word())) {
                entry = token.value();
              } else if (token.is("sbasedon")) {
                parents.put(entry, token.value());
              } else if (!ABOUT_A_STYLE.matcher(token.word()).matches()
                  && !RtfWords.isHarmless(token.word())) {
                words.add(token);
              }
            });
        styles.put(entry, words);
      }
    }
  }

  String decode(String text, State state) throws UnsupportedEncodingException {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    Charset charset = charsets.get(state.font);
    return charset == null
        ? CodePageUtil.getStringFromCodePage(bytes, codePage)
        : new String(bytes, charset);
  }

  /** Applies a control word, and returns whether it is understood or harmless. */
  boolean apply(Token token, State state) {
    TextFormat format = state.format;
    int value = token.value();
    switch (token.word()) {
      case "ansicpg" -> codePage = value > 0 ? value : codePage;
      case "mac" -> codePage = CodePageUtil.CP_MAC_ROMAN;
      case "deff" -> {
        defaultFont = value;
        state.font = value;
      }
      case "uc" -> state.fallbackLength = Math.max(0, value);
      case "plain" -> {
        state.format = new TextFormat();
        state.run = Shading.NONE;
        setFont(defaultFont, state);
      }
      case "pard" -> {
        state.paragraph = Shading.NONE;
        state.layout = new ParagraphLayout();
        state.depth = 0;
        state.heading = false;
        state.listed = false;
      }
      case "s", "cs" -> applyStyle(value, state, 0);
      case "f" -> setFont(value, state);
      case "v" -> format.hidden = value != 0;
      case "deleted", "mvf" -> format.deleted = value != 0;
      case "strike" -> format.struck = value != 0;
      case "striked" -> format.doubleStruck = value != 0;
      case "cf" -> format.ink = colour(value);
      case "highlight", "cb" -> format.highlight = value == 0 ? TextFormat.NONE : colour(value);
      case "chcbpat", "chcfpat", "chshdng" -> {
        state.run = shade(state.run, token);
        format.shading = state.run.colour();
      }
      case "cbpat", "cfpat", "shading" -> state.paragraph = shade(state.paragraph, token);
      case "fs" -> format.points = value / 2.0;
      case "charscalex" -> format.widthPercent = value == 0 ? 100 : value;
      case "super" -> format.position = value == 0 ? Position.BASELINE : Position.SUPERSCRIPT;
      case "sub" -> format.position = value == 0 ? Position.BASELINE : Position.SUBSCRIPT;
      case "nosupersub" -> format.position = Position.BASELINE;
      case "up" -> format.rise = value / 2.0;
      case "dn" -> format.rise = -value / 2.0;
      case "expndtw" -> format.unknown |= value / 20.0 <= TextFormat.CRAMPED;
      // an exact line height, in twentieths of a point, that cuts the letters off
      case "sl" -> format.unknown |= value < 0 && value > -80;
      case "li", "lin" -> state.layout.indent = value / 20.0;
      case "fi" -> state.layout.firstLine = value / 20.0;
      case "sb" -> state.layout.before = value / 20.0;
      case "sa" -> state.layout.after = value / 20.0;
      case "absw" -> state.layout.frameWidth = value / 20.0;
      case "absh" -> state.layout.frameHeight = Math.max(0, -value / 20.0);
      case "intbl" -> state.depth = Math.max(1, state.depth);
      case "itap" -> state.depth = value;
      case "outlinelevel" -> state.heading = value < HEADING_LEVELS;
      case "ls" -> state.listed = value != 0;
      default -> {
        return RtfWords.isHarmless(token.word());
      }
    }
    return true;
  }

  private void applyStyle(int style, State state, int generation) {
    Integer parent = parents.get(style);
    if (parent != null && generation < MAX_INHERITANCE) {
      applyStyle(parent, state, generation + 1);
    }
    for (Token token : styles.getOrDefault(style, List.of())) {
      if (!token.is("ls") && !apply(token, state)) {
        state.format.unknown = true;
      }
    }
  }

  private void setFont(int font, State state) {
    state.font = font;
    state.format.font = fonts.getOrDefault(font, "").strip();
  }

  /** Applies one of the three words that shade a run, paragraph or cell. */
  Shading shade(Shading old, Token token) {
    int colour = token.value() == 0 ? TextFormat.NONE : colour(token.value());
    if (token.word().endsWith("cbpat")) {
      return new Shading(old.pattern(), colour, old.tenThousandths());
    }
    return token.word().endsWith("cfpat")
        ? new Shading(colour, old.background(), old.tenThousandths())
        : new Shading(old.pattern(), old.background(), token.value());
  }

  private int colour(int index) {
    return index >= 0 && index < colours.size() ? colours.get(index) : TextFormat.NONE;
  }
}
