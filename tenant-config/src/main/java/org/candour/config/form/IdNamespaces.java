package org.candour.config.form;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.config.tree.PolicyPath;

/**
 * Defines which kinds of item share an id namespace because a reference could mean either, such as
 * organisations and bodies, or facts and questions.
 */
public final class IdNamespaces {
  private static final String OWNERS = "agencies|posts|bodies|tags|outside";
  private static final String DUTIES = "duties|bodies\\.[^.]+\\.duties";
  private static final String STEPS = "reviews\\.[^.]+\\.steps";

  /** Path patterns for the pairs of collections whose ids must differ. */
  private static final List<DisjointPair> ALL =
      List.of(
          new DisjointPair(OWNERS, OWNERS),
          new DisjointPair(DUTIES, DUTIES),
          new DisjointPair("case duties", STEPS),
          new DisjointPair("facts", ".+\\.asks"),
          new DisjointPair("facts", "case duties|" + STEPS),
          new DisjointPair(".+\\.asks", ".+\\.must contain"));

  private IdNamespaces() {}

  private record DisjointPair(Pattern first, Pattern other) {
    DisjointPair(String first, String other) {
      this(Pattern.compile(first), Pattern.compile(other));
    }

    boolean matches(PolicyPath here, PolicyPath otherPath) {
      return first.matcher(here.text()).matches() && other.matcher(otherPath.text()).matches();
    }
  }

  /** Returns whether the collections at two paths must have distinct ids. */
  static boolean mustDiffer(PolicyPath here, PolicyPath otherPath) {
    return !here.equals(otherPath)
        && ALL.stream()
            .anyMatch(pair -> pair.matches(here, otherPath) || pair.matches(otherPath, here));
  }

  /** Returns the ids that a new item in this collection cannot use. */
  public static Set<String> taken(EditablePolicy policy, PolicyPath at) {
    Set<String> taken = new LinkedHashSet<>(policy.at(at).keys());
    policy.paths().stream()
        .map(PolicyPath::parent)
        .distinct()
        .filter(otherPath -> mustDiffer(at, otherPath))
        .forEach(otherPath -> taken.addAll(policy.at(otherPath).keys()));
    return taken;
  }
}
