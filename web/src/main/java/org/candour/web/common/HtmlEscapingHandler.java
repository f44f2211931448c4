package org.candour.web.common;

import org.apache.velocity.app.event.ReferenceInsertionEventHandler;
import org.apache.velocity.context.Context;
import org.apache.velocity.runtime.Renderable;
import org.jspecify.annotations.Nullable;

/**
 * HTML-escapes every value that a template inserts, to prevent XSS. It decides by the value's type
 * and never by its name, so it cannot fail open. Velocity's own handler does not escape {@code '}
 * and escapes macro bodies twice.
 */
public final class HtmlEscapingHandler implements ReferenceInsertionEventHandler {
  @Override
  public @Nullable Object referenceInsert(
      Context context, String reference, @Nullable Object value) {
    return value == null || isSafe(value) ? value : escape(value.toString());
  }

  /**
   * Whether the value needs no escaping: blocks were escaped when rendered, and numbers and
   * booleans contain no markup.
   */
  private static boolean isSafe(Object value) {
    return value instanceof SafeHtml
        || value instanceof Renderable
        || value instanceof Number
        || value instanceof Boolean;
  }

  /** Replaces the five HTML special characters with character references. */
  public static String escape(String text) {
    int plain = 0;
    while (plain < text.length() && isPlain(text.charAt(plain))) {
      plain++;
    }
    if (plain == text.length()) {
      return text;
    }
    StringBuilder out = new StringBuilder(text.length() + 16).append(text, 0, plain);
    for (int i = plain; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        case 0x0b, 0x0c -> out.append('\n'); // Word's line and page breaks, which browsers hide
        default -> out.append(c);
      }
    }
    return out.toString();
  }

  private static boolean isPlain(char c) {
    return c > '>' || c == ' ' || (c > '\'' && c < '<');
  }
}
