package org.candour.document.read.visible;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pdfbox.pdmodel.font.encoding.GlyphList;
import org.apache.pdfbox.pdmodel.font.encoding.SymbolEncoding;

/** Converts text in a font that draws other signs in place of letters. */
public final class SymbolFonts {

  /** Marks a sign that could not be converted. */
  public static final String GAP = "[symbol]";

  private static final Pattern PICTORIAL =
      Pattern.compile(
          "(?i)(wingdings|webdings|marlett|mt extra|monotype sorts|.*dingbats|bookshelf symbol).*");

  /** The bullets, boxes, ticks, faces and arrows of Wingdings: each code, then its character. */
  private static final String WINGDINGS =
      "J☺L☹l●m○n■o☐p☐q☐r☐u◆v❖x☒\u009f•¡○§▪¨☐Ø➢ß←à→á↑â↓ç←è→é↑ê↓ð⇨û✗ü✓ý☒þ☑";

  private static final String WINGDINGS_2 = "O✗P✓Q☒R☑S☒T☒£☐";

  private SymbolFonts() {}

  /** Returns the characters that are drawn, with a {@link #GAP} for any that is not known. */
  public static String convert(String text, String font) {
    boolean symbolic = font.equalsIgnoreCase("Symbol") || PICTORIAL.matcher(font).matches();
    StringBuilder drawn = new StringBuilder();
    text.codePoints()
        .forEach(
            code -> {
              if (symbolic
                  && !Character.isWhitespace(code)
                  && (code >> 8 == 0 || code >> 8 == 0xF0)) {
                drawn.append(sign(code & 0xFF, font));
              } else {
                drawn.append(
                    Character.getType(code) == Character.PRIVATE_USE
                        ? GAP
                        : Character.toString(code));
              }
            });
    return drawn.toString();
  }

  private static String sign(int code, String font) {
    if (code == ' ') {
      return " ";
    }
    return switch (font.toLowerCase(Locale.ROOT)) {
      case "symbol" ->
          Optional.ofNullable(
                  GlyphList.getAdobeGlyphList().toUnicode(SymbolEncoding.INSTANCE.getName(code)))
              .filter(sign -> Character.getType(sign.charAt(0)) != Character.PRIVATE_USE)
              .orElse(GAP);
      case "wingdings" -> after(code, WINGDINGS);
      case "wingdings 2" -> after(code, WINGDINGS_2);
      default -> GAP;
    };
  }

  private static String after(int code, String pairs) {
    int at = pairs.indexOf(code);
    return at < 0 ? GAP : pairs.substring(at + 1, at + 2);
  }
}
