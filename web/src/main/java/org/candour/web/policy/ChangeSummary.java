package org.candour.web.policy;

import java.util.List;
import java.util.Optional;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.Departure;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.WordingMismatch;

/**
 * View model of a draft's changes, one line each.
 *
 * @param departures the national rules that it weakens or removes
 * @param mismatches where a rule's wording disagrees with its setting
 * @param casesNote what the effects on live cases are based on; empty if they are not shown
 */
public record ChangeSummary(
    List<Departure> departures,
    List<ChangeLine> lines,
    List<WordingMismatch> mismatches,
    String casesNote) {

  /** Returns the summary of a draft that cannot be compared with its base version. */
  public static ChangeSummary none() {
    return new ChangeSummary(List.of(), List.of(), List.of(), "");
  }

  public static ChangeSummary of(DraftComparison comparison, Optional<LiveCaseEffects> effects) {
    List<ChangeLine> lines = comparison.lines(effects);
    return new ChangeSummary(
        comparison.departures(),
        lines,
        comparison.mismatches(),
        effects.map(found -> note(found, lines)).orElse(""));
  }

  private static String note(LiveCaseEffects effects, List<ChangeLine> lines) {
    if (effects.cases().isEmpty()) {
      return "There are no live cases.";
    }
    String scope =
        effects.complete()
            ? ""
            : " This is based on the first " + effects.cases().size() + " live cases.";
    return (lines.stream().allMatch(line -> line.effect().isEmpty())
            ? "No due date or task would change in the live cases that can be moved to this version."
            : "Live cases are only affected if they are moved to this version.")
        + scope;
  }

  /** Returns the lines as the suggested summary of the version. */
  public String suggestion() {
    return ChangeLine.summary(lines);
  }

  /** Returns whether any national rule does more than pass to another person or group. */
  public boolean weakensNationalRule() {
    return !departures.stream().allMatch(Departure::ownerOnly);
  }
}
