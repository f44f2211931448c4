package org.candour.config.tree;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Synonyms that authors commonly write for a key because other forms and tools use them. */
final class OtherWord {
  private static final Map<String, String[]> KEYS = new HashMap<>();

  static {
    say("when", "if", "only if", "condition", "applies to", "in case", "where");
    say("who", "owner", "responsible", "by whom", "done by", "decided by", "assigned to");
    say("within", "due", "due in", "due within", "deadline", "time limit", "timescale");
    say("by", "due by", "due on", "due date", "no later than");
    say("of", "from", "counted from", "starting from", "since", "after the");
    say("at least", "no less than", "minimum", "min");
    say("name", "title", "label", "heading", "called");
    say("says", "description", "wording", "text", "summary", "requirement");
    say("cites", "source", "reference", "citation", "section", "paragraph", "document");
    say("level", "severity", "enforcement", "strictness");
    say("after", "requires", "depends on", "follows", "once", "needs");
    say("seats", "members", "membership");
    say("chair", "chaired by", "chairman", "chairperson");
    say("decides by", "voting", "vote", "votes", "decision rule");
    say("options", "choices", "answers", "outcomes");
    say("outcomes", "options", "answers");
    say("asks", "questions", "fields", "form");
    say("takes", "type", "kind", "answer type");
    say("one of", "options", "choices", "values", "answers");
    say("tells", "notify", "notifies", "informs", "inform");
    say("every", "frequency", "how often", "repeats every");
    say("in force from", "effective from", "valid from", "start date", "from");
    say("changes", "change", "changelog", "what changed", "summary");
    say("held by", "holder", "post");
    say("is", "tags", "tag", "type", "kind");
    say("extension", "extend", "extended by", "may be extended");
    say("rungs", "steps", "levels");
    say("steps", "stages", "tasks", "duties");
  }

  private OtherWord() {}

  private static void say(String key, String... others) {
    for (String other : others) {
      KEYS.merge(
          other,
          new String[] {key},
          (a, b) -> {
            String[] both = Arrays.copyOf(a, a.length + 1);
            both[a.length] = key;
            return both;
          });
    }
  }

  /** Suggests what to write instead, if the word is a synonym of a key allowed here. */
  static Optional<String> instead(String word, Collection<String> known) {
    if (word.equals("on") && known.contains("between")) {
      return Optional.of("between: day 14 and day 14");
    }
    if (word.equals("of") && known.contains("within")) {
      return Optional.of("within: 5 working days, of: referral");
    }
    return Arrays.stream(KEYS.getOrDefault(word.toLowerCase(Locale.ROOT), new String[0]))
        .filter(known::contains)
        .findFirst();
  }
}
