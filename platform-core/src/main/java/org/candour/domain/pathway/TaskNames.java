package org.candour.domain.pathway;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Derives an instruction from the name of a step that has no {@code task}. Older frameworks name a
 * step as a finished event, which in a task list reads as if it had been done.
 */
public final class TaskNames {
  private static final String WHETHER = "Whether ";

  private static final Map<String, String> VERBS =
      Arrays.stream(
              ("agreed:Agree appointed:Appoint briefed:Brief circulated:Circulate collated:Collate"
                      + " combined:Combine commissioned:Commission completed:Complete held:Hold"
                      + " informed:Inform invited:Invite made:Make monitored:Monitor notified:Notify"
                      + " published:Publish reported:Report requested:Request returned:Return"
                      + " sent:Send set:Set shared:Share submitted:Submit told:Tell written:Write"
                      + " audited:Audit")
                  .split(" ", -1))
          .map(pair -> pair.split(":", -1))
          .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

  /** Words that show a name to be more than one noun and one participle. */
  private static final List<String> CLAUSE = List.of("and", "or", "is", "are", "was", "not", "be");

  private TaskNames() {}

  /** Turns "Report sent to the panel" into "Send report to the panel", if it safely can. */
  public static String of(String name) {
    if (name.startsWith(WHETHER)) {
      return "Decide whether " + name.substring(WHETHER.length());
    }
    List<String> words = List.of(name.split(" ", -1));
    List<String> participles = words.stream().filter(VERBS::containsKey).toList();
    if (participles.size() != 1
        || name.contains(",")
        || words.stream().anyMatch(CLAUSE::contains)) {
      return name;
    }
    int at = words.indexOf(participles.get(0));
    if (at == 0 || words.get(at - 1).equals("the")) {
      return name;
    }
    String rest = String.join(" ", words.subList(at + 1, words.size()));
    return VERBS.get(participles.get(0))
        + " "
        + inSentence(words.subList(0, at))
        + (rest.isEmpty() ? "" : " " + rest);
  }

  /** Keeps the capital of a proper name, such as "National Panel", and of an abbreviation. */
  private static String inSentence(List<String> noun) {
    String text = String.join(" ", noun);
    boolean proper = text.chars().skip(1).anyMatch(Character::isUpperCase) && noun.size() < 4;
    boolean abbreviation = noun.get(0).chars().skip(1).anyMatch(Character::isUpperCase);
    return text.isEmpty() || proper || abbreviation
        ? text
        : Character.toLowerCase(text.charAt(0)) + text.substring(1);
  }
}
