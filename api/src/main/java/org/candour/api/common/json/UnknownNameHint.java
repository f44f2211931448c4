package org.candour.api.common.json;

import java.util.Collection;
import java.util.List;
import org.candour.domain.rule.SpellingSuggester;

/** Suggests what to send instead of an unknown name. */
final class UnknownNameHint {
  /** The maximum number of known names listed, to keep the message readable. */
  private static final int MOST_NAMED = 12;

  private UnknownNameHint() {}

  /** Returns “Did you mean ...?” for a near match, otherwise a list of known names. */
  static String of(String given, Collection<String> known) {
    return SpellingSuggester.didYouMean(given, known)
        .orElseGet(() -> named(SpellingSuggester.rankByDistance(given, known)));
  }

  private static String named(List<String> known) {
    if (known.isEmpty()) {
      return "Remove it.";
    }
    String listed = String.join(", ", known.stream().limit(MOST_NAMED).sorted().toList());
    return (known.size() > MOST_NAMED ? "Valid names include: " : "Valid names: ") + listed + ".";
  }
}
