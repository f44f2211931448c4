package org.candour.application.common.words;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.candour.application.common.store.StoredValue;

/**
 * Whether a personal value contains all the terms of any one group, ignoring case, accents, spaces
 * and the marks that names have. A match may be inside a word, or in the storage format rather than
 * in an answer, so the caller must check it.
 */
public final class StoredTextMatch implements Predicate<StoredValue> {
  /** The most bytes in a stored line of text, which has up to 200 characters. */
  private static final int SHORT_VALUE = 850;

  private static final String IGNORED = "'`.- ";
  private static final int ASCII = 128;

  private final List<List<String>> groups;
  private final int mostBytes;

  private StoredTextMatch(Collection<List<String>> groups, int mostBytes) {
    this.groups =
        groups.stream().map(terms -> terms.stream().map(StoredTextMatch::plain).toList()).toList();
    this.mostBytes = mostBytes;
  }

  public static StoredTextMatch inAnyValue(Collection<List<String>> groups) {
    return new StoredTextMatch(groups, Integer.MAX_VALUE);
  }

  /** Matches only a value that is short enough to be a name or a date. */
  public static StoredTextMatch inShortValue(Collection<List<String>> groups) {
    return new StoredTextMatch(groups, SHORT_VALUE);
  }

  @Override
  public boolean test(StoredValue value) {
    return value
        .content()
        .filter(content -> content.length() <= mostBytes)
        .map(content -> plain(content.utf8()))
        .filter(text -> groups.stream().anyMatch(terms -> terms.stream().allMatch(text::contains)))
        .isPresent();
  }

  private static String plain(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); ) {
      int character = text.codePointAt(at);
      at += Character.charCount(character);
      String letters = FoldedText.fold(character);
      boolean separates = letters.isEmpty() && character < ASCII && IGNORED.indexOf(character) < 0;
      plain.append(separates ? " " : letters);
    }
    return plain.toString();
  }
}
