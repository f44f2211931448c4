package org.candour.persistence.sql;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.domain.criteria.SearchNormaliser;

/**
 * The SQL condition that a personal value contains a search term. It selects at least what {@link
 * SearchNormaliser} matches: the collation ignores case and accents, and the rest is replaced here.
 */
final class TextMatchSql {
  private static final List<String> IGNORED = List.of("'", "’", "‘", "ʼ", "`", "´", ".", "-", " ");

  private TextMatchSql() {}

  /**
   * Returns the condition and adds its parameters. A term holds only letters, digits and hyphens.
   */
  static String contains(String term, List<Object> values) {
    String normalised = SearchNormaliser.of(term).replace(" ", "");
    // In other scripts the normaliser drops vowel signs, which the stored text still has.
    String wanted =
        normalised.chars().allMatch(c -> c < 128)
            ? normalised
            : term.replaceAll("[^\\p{L}\\p{M}\\p{N}]", "");
    Map<String, String> replacements = new LinkedHashMap<>();
    IGNORED.forEach(mark -> replacements.put(mark, ""));
    SearchNormaliser.TRANSLITERATIONS.forEach(
        (letter, plain) -> {
          if (wanted.contains(plain)) {
            replacements.put(letter, plain);
            replacements.put(letter.toUpperCase(Locale.ROOT), plain);
          }
        });
    replacements.forEach((from, to) -> values.addAll(List.of(from, to)));
    values.add("%" + wanted + "%");
    return "replace(".repeat(replacements.size())
        + "convert(content using utf8mb4)"
        + ", ?, ?)".repeat(replacements.size())
        + " collate utf8mb4_general_ci like ?";
  }
}
