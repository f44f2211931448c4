package org.candour.application.common.imports;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A column of an import target.
 *
 * @param aliases other headings for it in {@linkplain #normalise normal form}, most likely first;
 *     {@code *} stands for any words
 * @param combinable whether several of the file's columns may be joined into it
 * @param values if not empty, the values to which the user matches the column's distinct texts
 */
public record ImportColumn(
    String id,
    String label,
    boolean required,
    List<String> aliases,
    boolean combinable,
    List<ImportOption> values) {
  private static final int MAX_HEADING_LENGTH = 300;
  private static final Pattern PARENTHESES = Pattern.compile("(?<=\\S)\\s*\\([^)]*\\)");

  public ImportColumn {
    aliases = List.copyOf(aliases);
    values = List.copyOf(values);
  }

  public static ImportColumn optional(String id, String label, String... aliases) {
    return new ImportColumn(id, label, false, List.of(aliases), false, List.of());
  }

  public ImportColumn withValues(ImportOption... fixed) {
    return new ImportColumn(id, label, required, aliases, combinable, List.of(fixed));
  }

  /** Returns how well a normalised heading matches, 0 being best, or -1 if it does not. */
  int rank(String heading) {
    List<String> names =
        Stream.concat(Stream.of(normalise(label), normalise(id)), aliases.stream()).toList();
    for (int i = 0; i < names.size(); i++) {
      if (matches(names.get(i), heading)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean matches(String name, String heading) {
    if (name.endsWith("*")) {
      return heading.startsWith(name.substring(0, name.length() - 1));
    }
    return name.startsWith("*")
        ? heading.endsWith(name.substring(1))
        : heading.replace(" ", "").equals(name.replace(" ", ""));
  }

  /** Returns a heading in lower case, without punctuation, line breaks or text in parentheses. */
  static String normalise(String heading) {
    String start = heading.substring(0, Math.min(heading.length(), MAX_HEADING_LENGTH));
    return normaliseValue(PARENTHESES.matcher(start).replaceAll(" "));
  }

  /** Returns a text in lower case, with single spaces in place of punctuation. */
  public static String normaliseValue(String text) {
    // Not a regular expression: an import calls this for every cell and every stored reference.
    String lower = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.UK);
    StringBuilder wording = new StringBuilder(lower.length());
    boolean inWord = false;
    for (int i = 0; i < lower.length(); i = lower.offsetByCodePoints(i, 1)) {
      int c = lower.codePointAt(i);
      boolean kept = isLetterOrNumber(c);
      if (kept) {
        if (!inWord && !wording.isEmpty()) {
          wording.append(' ');
        }
        wording.appendCodePoint(c);
      }
      inWord = kept;
    }
    return wording.toString();
  }

  private static boolean isLetterOrNumber(int c) {
    return Character.isLetterOrDigit(c)
        || Character.getType(c) == Character.LETTER_NUMBER
        || Character.getType(c) == Character.OTHER_NUMBER;
  }
}
