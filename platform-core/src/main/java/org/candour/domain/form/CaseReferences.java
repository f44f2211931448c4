package org.candour.domain.form;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The answer to a question that lists cases: their references, as one line of text. */
public final class CaseReferences {
  private static final int MAX_REFERENCES = 100;
  private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");
  private static final Pattern REFERENCE = Pattern.compile("[!-~]{1,40}-\\d{4}-\\d{4,9}");

  private CaseReferences() {}

  /** Returns the references in an answer, in order. */
  public static List<String> in(String text) {
    return SEPARATOR.splitAsStream(text).filter(reference -> !reference.isEmpty()).toList();
  }

  static String tidy(String text) {
    return String.join(", ", in(text.toUpperCase(Locale.ROOT)));
  }

  static boolean isValid(String text) {
    List<String> references = in(text);
    return references.size() <= MAX_REFERENCES
        && Set.copyOf(references).size() == references.size()
        && references.stream().allMatch(REFERENCE.asMatchPredicate());
  }
}
