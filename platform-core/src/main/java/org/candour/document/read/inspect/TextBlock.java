package org.candour.document.read.inspect;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Continuous text. Only its spans are reported on; any other characters are context, so that a word
 * that was only partly deleted can still be read.
 *
 * @param pageNumber 0 if the format has no fixed pages
 * @param markup whether it is probably a keyword of the format, such as "left" or "page"
 */
public record TextBlock(String text, List<Span> spans, int pageNumber, boolean markup)
    implements Serializable {
  public TextBlock {
    spans = List.copyOf(spans);
  }

  /** A range of the text; the end is exclusive. */
  public record Span(int start, int end, TextLocation location) implements Serializable {}

  public static TextBlock of(TextLocation location, String text) {
    return of(location, text, Optional.empty());
  }

  static TextBlock of(TextLocation location, String text, Optional<Integer> page) {
    return new TextBlock(
        text, List.of(new Span(0, text.length(), location)), page.orElse(0), false);
  }

  /** Returns a value from the file's structure. No keyword has a space, so a phrase was typed. */
  static TextBlock ofStructure(String value) {
    return new TextBlock(
        value,
        List.of(new Span(0, value.length(), TextLocation.HIDDEN_DATA)),
        0,
        value.chars().noneMatch(Character::isWhitespace));
  }

  TextBlock truncated(int length) {
    return text.length() <= length
        ? this
        : new TextBlock(text.substring(0, length), spans, pageNumber, markup);
  }

  public Optional<Integer> page() {
    return pageNumber == 0 ? Optional.empty() : Optional.of(pageNumber);
  }

  /** Returns the location of the first span that overlaps a range. */
  public Optional<TextLocation> locationOf(int start, int end) {
    return spans.stream()
        .filter(span -> span.start() < end && start < span.end())
        .map(Span::location)
        .findFirst();
  }

  /** Collects text piece by piece. */
  static final class Builder {
    private final StringBuilder text = new StringBuilder();
    private final List<Span> spans = new ArrayList<>();

    void add(TextLocation location, String piece) {
      int start = text.length();
      if (!spans.isEmpty()) {
        Span last = spans.get(spans.size() - 1);
        if (last.location() == location && last.end() == start) {
          start = spans.remove(spans.size() - 1).start();
        }
      }
      text.append(piece);
      spans.add(new Span(start, text.length(), location));
    }

    void addContext(String piece) {
      text.append(piece);
    }

    void endLine() {
      if (!text.isEmpty() && text.charAt(text.length() - 1) != '\n') {
        text.append('\n');
      }
    }

    TextBlock build() {
      return new TextBlock(text.toString(), spans, 0, false);
    }
  }
}
