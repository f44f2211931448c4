package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A frozen row of a board paper and today's row, in words that can be compared. Releases up to
 * 1.3.0 froze sentences that say more or less than today's, so {@link ComparableWording} cannot map
 * either row alone. A fact is left out only if one of the two wordings never gives it.
 */
record ComparableBoardRows(List<String> frozen, List<String> current) {
  private static final Pattern OWNED_ACTIONS = Pattern.compile("(\\d+) (actions?) owned by (.+)");
  private static final Pattern ACTION_COUNT =
      Pattern.compile("has \\d+ (overdue actions?\\.|actions? (postponed,|closed))");

  private static final String NO_RECORD = "has no record of this earlier work: ";
  private static final Pattern OVERTAKEN =
      Pattern.compile("The case (?:also )?" + NO_RECORD + "(.+?) \\((.+?)\\)\\.");
  private static final Pattern SERIES =
      Pattern.compile(
          "(It is also waiting |It has also waited |Also to do: |The case also "
              + NO_RECORD
              + ")([^.]+; and [^.]+)\\.");

  private static final String UNANSWERED = "[^.]+ has yet to [^.]+ \\(asked on [^)]+\\)\\.";
  private static final String ANSWERED = "Answer: recorded in the case";

  static ComparableBoardRows of(List<String> frozen, List<String> current) {
    return new ComparableBoardRows(withOneWaitEach(frozen), withOneWaitEach(current))
        .withoutTimeOfOvertakenWork()
        .withoutWhoAnswers()
        .withoutAnswer()
        .inOneOrder();
  }

  /** Gives each of the waits that share a sentence a sentence of its own. */
  private static List<String> withOneWaitEach(List<String> cells) {
    return cells.stream()
        .map(cell -> SERIES.matcher(cell).replaceAll(ComparableBoardRows::sentences))
        .toList();
  }

  private static String sentences(MatchResult series) {
    return Stream.of(series.group(2).split("; (and )?", -1))
        .map(wait -> Matcher.quoteReplacement(series.group(1) + wait + "."))
        .collect(Collectors.joining(" "));
  }

  /** Work that the review has gone past was once waited for. Its name and owner must agree. */
  private ComparableBoardRows withoutTimeOfOvertakenWork() {
    List<MatchResult> overtaken =
        current.stream().flatMap(cell -> OVERTAKEN.matcher(cell).results()).toList();
    if (overtaken.isEmpty() || says(frozen, NO_RECORD)) {
      return this;
    }
    List<String> earlier = frozen;
    for (MatchResult work : overtaken) {
      String waited =
          "(?i)(It has (also )?waited \\d+ \\w+ |^)for (the )?%2$s to %1$s\\.|(also )?to do: %1$s \\(%2$s\\)\\."
              .formatted(Pattern.quote(work.group(1)), Pattern.quote(work.group(2)));
      earlier = replaced(earlier, waited, Matcher.quoteReplacement(work.group()));
    }
    String time = "^has waited \\d+ \\w+\\.?$";
    return new ComparableBoardRows(
        replaced(earlier, time, "has waited"), replaced(current, time, "has waited"));
  }

  /** A challenge was once mentioned without its date, or given as a task. */
  private ComparableBoardRows withoutWhoAnswers() {
    if (!says(frozen, "been challenged or sent back") || !says(current, UNANSWERED)) {
      return this;
    }
    String mention =
        says(frozen, "^has been challenged")
            ? "To do: [^.]+\\."
            : "It has also been challenged or sent back\\.";
    return new ComparableBoardRows(
        replaced(frozen, mention, ""), replaced(current, UNANSWERED, ""));
  }

  /** An answered challenge once kept its task's name, and gave no date if answered on the day. */
  private ComparableBoardRows withoutAnswer() {
    int note = current.indexOf(ANSWERED);
    int dates = note + 3;
    if (note < 0 || dates >= Math.min(frozen.size(), current.size())) {
      return this;
    }
    List<String> earlier = new ArrayList<>(frozen);
    earlier.set(note, ANSWERED);
    if (earlier.get(dates).isEmpty()) {
      earlier.set(dates, "Answered " + earlier.get(dates - 1));
    }
    return new ComparableBoardRows(earlier, current);
  }

  private ComparableBoardRows inOneOrder() {
    return new ComparableBoardRows(inOneOrder(frozen), inOneOrder(current));
  }

  /** Puts an owner before the count of its actions, and a review's further waits in order. */
  private static List<String> inOneOrder(List<String> cells) {
    List<String> worded = new ArrayList<>(cells);
    for (int index = 0; index + 1 < cells.size(); index++) {
      Matcher owned = OWNED_ACTIONS.matcher(cells.get(index));
      String next = cells.get(index + 1);
      if (owned.matches()) {
        String state = next.replaceFirst("^(is|are|was|were) ", "");
        worded.set(index, owned.group(3).toLowerCase(Locale.UK));
        worded.set(
            index + 1,
            "has "
                + owned.group(1)
                + (state.equals("overdue.")
                    ? " overdue " + owned.group(2) + "."
                    : " " + owned.group(2) + " " + state));
      } else if (ACTION_COUNT.matcher(next).matches()) {
        worded.set(index, cells.get(index).toLowerCase(Locale.UK));
      }
    }
    worded.replaceAll(
        cell ->
            cell.matches("(?s).*(It (is|has) also wait|Also to do: |The case also ).*")
                ? Stream.of(cell.split("(?<=\\.) ", -1)).sorted().collect(Collectors.joining(" "))
                : cell);
    return worded;
  }

  private static boolean says(List<String> cells, String regex) {
    return cells.stream().anyMatch(Pattern.compile(regex).asPredicate());
  }

  private static List<String> replaced(List<String> cells, String regex, String replacement) {
    return cells.stream()
        .map(cell -> cell.replaceAll(regex, replacement).replaceAll(" +", " ").strip())
        .toList();
  }
}
