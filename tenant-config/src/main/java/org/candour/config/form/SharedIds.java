package org.candour.config.form;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Defines which kinds of item share an id namespace because a reference could mean either, such as
 * organisations and bodies, or facts and questions.
 */
final class SharedIds {
  private static final String OWNERS = "agencies|posts|bodies|tags|outside";
  private static final String DUTIES = "duties|bodies\\.[^.]+\\.duties";
  private static final String STEPS = "reviews\\.[^.]+\\.steps";

  /** Path patterns for the pairs of collections whose ids must differ. */
  private static final List<Apart> ALL =
      List.of(
          new Apart(OWNERS, OWNERS),
          new Apart(DUTIES, DUTIES),
          new Apart("case duties", STEPS),
          new Apart("facts", ".+\\.asks"),
          new Apart("facts", "case duties|" + STEPS),
          new Apart(".+\\.asks", ".+\\.must contain"));

  private SharedIds() {}

  private record Apart(Pattern one, Pattern other) {
    Apart(String one, String other) {
      this(Pattern.compile(one), Pattern.compile(other));
    }

    boolean are(String here, String there) {
      return one.matcher(here).matches() && other.matcher(there).matches();
    }
  }

  /** Returns whether the collections at two paths must have distinct ids. */
  static boolean apart(String here, String there) {
    return !here.equals(there)
        && ALL.stream().anyMatch(one -> one.are(here, there) || one.are(there, here));
  }

  /** Returns the ids that a new item in this collection cannot use. */
  static Set<String> taken(Manuscript text, String at) {
    Set<String> taken = new LinkedHashSet<>(text.keys(at).keySet());
    text.layout().paths().stream()
        .map(Manuscript::above)
        .distinct()
        .filter(there -> apart(at, there))
        .forEach(there -> taken.addAll(text.keys(there).keySet()));
    return taken;
  }
}
