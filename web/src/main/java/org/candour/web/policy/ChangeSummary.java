package org.candour.web.policy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.Departure;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.WordingMismatch;
import org.candour.domain.rule.Sentence;
import org.candour.engine.dryrun.CaseDifference;

/**
 * View model of a draft's changes, one line each.
 *
 * @param departures the national rules that it weakens or removes
 * @param mismatches where a rule's wording disagrees with its setting
 * @param casesNote what the effects on live cases are based on; empty if they are not shown
 */
public record ChangeSummary(
    List<Departure> departures,
    Map<ChangeLine.Kind, List<ChangeLine>> groups,
    List<WordingMismatch> mismatches,
    String casesNote) {

  /** Returns the summary of a draft that cannot be compared with its base version. */
  public static ChangeSummary none() {
    return new ChangeSummary(List.of(), Map.of(), List.of(), "");
  }

  public static ChangeSummary of(DraftComparison comparison, Optional<LiveCaseEffects> effects) {
    Map<ChangeLine.Kind, List<ChangeLine>> groups = comparison.changes(effects);
    return new ChangeSummary(
        comparison.departures().stream().filter(departure -> !departure.ownerOnly()).toList(),
        groups,
        comparison.mismatches(),
        effects.map(found -> note(found, ChangeLine.all(groups))).orElse(""));
  }

  private static String note(LiveCaseEffects effects, List<ChangeLine> lines) {
    if (effects.cases().isEmpty()) {
      return "There are no live cases.";
    }
    String scope =
        effects.complete()
            ? ""
            : " This is based on the first " + effects.cases().size() + " live cases.";
    if (effects.cases().stream()
        .flatMap(List::stream)
        .anyMatch(found -> found.kind() == CaseDifference.Kind.NO_QUORUM)) {
      return "Some live cases would have too few panel members for a decision until they are moved to this version. Check the effect on live cases to see which."
          + scope;
    }
    return (lines.stream().allMatch(line -> line.effect().isEmpty())
            ? "No due date or task would change in the live cases that can be moved to this version."
            : "Live cases are only affected if they are moved to this version.")
        + scope;
  }

  /** Returns the lines as the suggested summary of the version. */
  public String suggestion() {
    return ChangeLine.summary(lines());
  }

  /** Names the types of review that share what a line changes; empty if there are none. */
  public String affects(ChangeLine line) {
    return line.types().isEmpty() ? "" : "This affects " + Sentence.and(line.types()) + ".";
  }

  public List<ChangeLine> lines() {
    return ChangeLine.all(groups);
  }

  /**
   * Returns the weakened rules under the reason that they share, which is empty if none is given.
   */
  public Map<String, List<Departure>> byReason() {
    return departures.stream()
        .collect(
            Collectors.groupingBy(
                departure -> departure.reason().orElse(""),
                LinkedHashMap::new,
                Collectors.toList()));
  }
}
