package org.candour.config.repair;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.time.LondonTime;

/**
 * Keeps example titles accurate. When an expectation changes, the title records the old title and
 * the new outcome.
 */
final class ExampleTitles {
  private static final Pattern CHANGED = Pattern.compile("Until changed: “(.*)”[.] Now: .*");
  private static final Pattern DAY = Pattern.compile("(\\d{4}-\\d{2}-\\d{2}).*");

  /**
   * Matches titles that mention a number or a time. Other titles stay accurate when a deadline
   * moves.
   */
  private static final Pattern MENTIONS_TIME =
      Pattern.compile(
          "(?i).*(\\d|\\b(one|two|three|four|five|six|seven|eight|nine|ten|twelve|fifteen|twenty"
              + "|hours?|weeks?|months?|quarters?|years?|\\w*days?|late|early|later|earlier|soon"
              + "|before|after|until)\\b).*");

  private ExampleTitles() {}

  /** Returns the title to use once the actual outcome is accepted. */
  private static String updatedTitle(ExampleResult result) {
    if (isStillAccurate(result)) {
      return result.name();
    }
    Matcher again = CHANGED.matcher(result.name());
    return "Until changed: “"
        + (again.matches() ? again.group(1) : result.name())
        + "”. Now: "
        + outcome(result.now());
  }

  /**
   * Returns whether the title still fits: the action was and is refused, or only a deadline moved
   * and the title does not mention time.
   */
  private static boolean isStillAccurate(ExampleResult result) {
    Map<List<String>, Object> now = result.now();
    boolean refusedBefore =
        PolicyNode.of(now.get(List.of("refused"))).texts().stream()
            .anyMatch(rule -> !result.about().contains(rule));
    return refusedBefore
        || (now.keySet().stream().allMatch(at -> !at.isEmpty() && at.get(0).equals("due"))
            && !MENTIONS_TIME.matcher(result.name()).matches());
  }

  private static String outcome(Map<List<String>, Object> now) {
    Object refused = now.get(List.of("refused"));
    if (refused != null) {
      return refused.equals(List.of()) ? "admitted" : "refused";
    }
    Object quorum = now.get(List.of("quorum"));
    if (quorum != null) {
      return quorum.toString();
    }
    return now.entrySet().stream()
        .filter(e -> !e.getKey().isEmpty() && e.getKey().get(0).equals("due"))
        .map(e -> DAY.matcher(e.getValue().toString()))
        .filter(Matcher::matches)
        .map(day -> "due by " + LondonTime.format(LocalDate.parse(day.group(1))))
        .sorted()
        .findFirst()
        .orElse("a different outcome");
  }

  /** Returns the edit that updates the title; empty if it is unchanged. */
  static Optional<YamlEdit> edit(YamlLayout layout, ExampleResult result) {
    String at = result.location().path();
    String title = updatedTitle(result);
    return title.equals(result.name())
        ? Optional.empty()
        : Optional.of(layout.editToSet(PolicyPath.of(at).child("name"), title));
  }
}
