package org.candour.config.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Synonyms that authors commonly write for a key because other forms and tools use them. */
final class KeySynonyms {
  private static final Map<String, List<String>> KEYS = new HashMap<>();

  static {
    register("when", "if", "only if", "condition", "applies to", "in case", "where");
    register("who", "owner", "responsible", "by whom", "done by", "decided by", "assigned to");
    register("within", "due", "due in", "due within", "deadline", "time limit", "timescale");
    register("by", "due by", "due on", "due date", "no later than");
    register("of", "from", "counted from", "starting from", "since", "after the");
    register("at least", "no less than", "minimum", "min");
    register("name", "title", "label", "heading", "called");
    register("says", "description", "wording", "text", "summary", "requirement");
    register("cites", "source", "reference", "citation", "section", "paragraph", "document");
    register("level", "severity", "enforcement", "strictness");
    register("after", "requires", "depends on", "follows", "once", "needs");
    register("seats", "members", "membership");
    register("chair", "chaired by", "chairman", "chairperson");
    register("decides by", "voting", "vote", "votes", "decision rule");
    register("options", "choices", "answers", "outcomes");
    register("outcomes", "options", "answers");
    register("asks", "questions", "fields", "form");
    register("takes", "type", "kind", "answer type");
    register("one of", "options", "choices", "values", "answers");
    register("tells", "notify", "notifies", "informs", "inform");
    register("every", "frequency", "how often", "repeats every");
    register("in force from", "effective from", "valid from", "start date", "from");
    register("changes", "change", "changelog", "what changed", "summary");
    register("held by", "holder", "post");
    register("is", "tags", "tag", "type", "kind");
    register("extension", "extend", "extended by", "may be extended");
    register("rungs", "steps", "levels");
    register("steps", "tasks", "duties");
  }

  private KeySynonyms() {}

  private static void register(String key, String... others) {
    for (String other : others) {
      KEYS.computeIfAbsent(other, word -> new ArrayList<>()).add(key);
    }
  }

  /** Suggests what to write instead, if the word is a synonym of a key allowed here. */
  static Optional<String> suggest(String word, Collection<String> known) {
    if (word.equals("on") && known.contains("between")) {
      return Optional.of("between: day 14 and day 14");
    }
    if (word.equals("of") && known.contains("within")) {
      return Optional.of("within: 5 working days, of: referral");
    }
    return KEYS.getOrDefault(word.toLowerCase(Locale.ROOT), List.of()).stream()
        .filter(known::contains)
        .findFirst();
  }
}
