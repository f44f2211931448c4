package org.candour.application.reporting.late;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.rule.Plural;

/**
 * Words the meetings that a group has missed: as a task in a list, and as sentences in a paper.
 *
 * @param times such as "twice"
 */
public record MissedMeetings(String times) {
  private static final String TASK = "Hold a meeting and record its attendance (missed ";
  private static final Pattern TASK_NAME = Pattern.compile(Pattern.quote(TASK) + "(.+)\\)");

  static String taskName(int missed) {
    return TASK + Plural.times(missed) + ")";
  }

  /** Reads a name that {@link #taskName} gave. A frozen paper holds nothing else. */
  public static Optional<MissedMeetings> named(String task) {
    return Optional.of(TASK_NAME.matcher(task))
        .filter(Matcher::matches)
        .map(name -> new MissedMeetings(name.group(1)));
  }

  public static String subject(String group) {
    return "A meeting of the " + group.replaceFirst("^[Tt]he ", "");
  }

  public String sentence() {
    return "It has been missed " + times + ".";
  }
}
