package org.candour.config.prose;

import java.util.List;

/**
 * The words that people search a policy for, and the words that the policy uses for the same thing.
 */
final class SearchSynonyms {
  private static final List<List<String>> GROUPS =
      List.of(
          List.of(
              "deadline",
              "deadlines",
              "timescale",
              "timescales",
              "timeframe",
              "time limit",
              "is due"),
          List.of("quorum", "quorate", "quoracy", "inquorate"),
          List.of("escalation", "escalate", "dispute", "disputes", "disagreement"),
          List.of("agency", "agencies", "organisation", "organisations", "organization"),
          List.of("member", "members", "membership", "seat", "seats"),
          List.of("vote", "votes", "voting", "majority"),
          List.of("chair", "chairperson", "chairman"),
          List.of("deputy", "deputies", "substitute"),
          List.of("form", "forms", "question", "questions"),
          List.of("criteria", "criterion", "threshold", "thresholds"),
          List.of("extension", "extend", "extensions"),
          List.of("retention", "disposal", "kept for"),
          List.of("notify", "notifies", "notification", "notice"),
          List.of("frequency", "how often", "meets"));

  private SearchSynonyms() {}

  /** Returns the position of a word, or of a synonym, in lower-case text; -1 if there is none. */
  static int indexIn(String text, String word) {
    return text.contains(word)
        ? text.indexOf(word)
        : GROUPS.stream()
            .filter(group -> group.contains(word))
            .flatMap(List::stream)
            .mapToInt(synonym -> (" " + text).indexOf(" " + synonym))
            .filter(at -> at >= 0)
            .min()
            .orElse(-1);
  }
}
