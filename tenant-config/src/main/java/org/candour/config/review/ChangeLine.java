package org.candour.config.review;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.dryrun.CaseDifference;

/**
 * One change that a draft makes, for its approver.
 *
 * @param effect what it would do to live cases that were moved to the new version; empty if nothing
 * @param types the names of the types of review that share what it changes; empty if it changes
 *     nothing that is shared
 */
public record ChangeLine(String text, Risk risk, String effect, List<String> types) {
  private static final int MAX_SUMMARY_LINES = 12;

  /** Why a change deserves attention, most serious first. */
  public enum Risk {
    NATIONAL_RULE,
    MAKES_OVERDUE,
    REMOVAL,
    AFFECTS_CASES,
    SETTING,
    ADDITION,
    WORDING
  }

  /** What a change does, in the order in which the approver reads. */
  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED;

    public String label() {
      return Sentence.capitalise(name().toLowerCase(Locale.UK));
    }
  }

  /**
   * A change before its effect is known.
   *
   * @param causes tests whether a difference in a live case is due to it
   */
  record Found(
      String text, Kind kind, Risk risk, Predicate<CaseDifference> causes, List<String> types) {}

  /** Groups the changes by kind, each group with its riskiest first. */
  static Map<Kind, List<ChangeLine>> grouped(
      List<Found> changes, Optional<LiveCaseEffects> effects) {
    List<List<CaseDifference>> cases = effects.map(LiveCaseEffects::cases).orElse(List.of());
    List<Found> all = new ArrayList<>(changes);
    cases.stream()
        .flatMap(List::stream)
        .filter(
            difference -> changes.stream().noneMatch(change -> change.causes().test(difference)))
        .map(CaseDifference::step)
        .distinct()
        .forEach(
            step ->
                all.add(
                    new Found(
                        "“" + step + "” is affected by the other changes",
                        Kind.CHANGED,
                        Risk.AFFECTS_CASES,
                        difference ->
                            difference.step().equals(step)
                                && changes.stream()
                                    .noneMatch(change -> change.causes().test(difference)),
                        List.of())));
    Map<Kind, List<ChangeLine>> groups = new EnumMap<>(Kind.class);
    all.stream()
        .collect(Collectors.groupingBy(Found::kind))
        .forEach((kind, found) -> groups.put(kind, lines(found, cases)));
    return groups;
  }

  /** Puts the riskiest first. Neighbours that share one effect give it once. */
  private static List<ChangeLine> lines(List<Found> changes, List<List<CaseDifference>> cases) {
    record Caused(ChangeLine line, List<List<CaseDifference>> differences) {}
    List<Caused> sorted =
        changes.stream()
            .map(
                change ->
                    new Caused(
                        of(change, cases),
                        cases.stream()
                            .map(each -> each.stream().filter(change.causes()).toList())
                            .toList()))
            .sorted(Comparator.comparing(caused -> caused.line().risk()))
            .toList();
    List<ChangeLine> lines = new ArrayList<>();
    List<List<CaseDifference>> above = List.of();
    for (Caused caused : sorted) {
      ChangeLine line = caused.line();
      long affected = count(caused.differences(), any -> true);
      String same = "Affects the same live " + Plural.choose(affected, "case", "cases");
      lines.add(
          affected > 0 && caused.differences().equals(above)
              ? new ChangeLine(line.text(), line.risk(), same, line.types())
              : line);
      above = caused.differences();
    }
    return lines;
  }

  /** Returns the lines of every group, in order. */
  public static List<ChangeLine> all(Map<Kind, List<ChangeLine>> groups) {
    return groups.values().stream().flatMap(List::stream).toList();
  }

  private static ChangeLine of(Found change, List<List<CaseDifference>> cases) {
    Predicate<CaseDifference> losesQuorum =
        difference -> difference.kind() == CaseDifference.Kind.NO_QUORUM;
    long stranded = count(cases, change.causes().and(losesQuorum));
    long affected = count(cases, change.causes());
    long overdue = count(cases, change.causes().and(CaseDifference::overdue));
    List<String> effect = new ArrayList<>();
    Risk risk = affected > 0 ? Risk.AFFECTS_CASES : change.risk();
    if (stranded > 0) {
      effect.add(
          Plural.count(stranded, "live case", "live cases")
              + " would have too few panel members for a decision until "
              + Plural.choose(stranded, "it is", "they are")
              + " moved");
    }
    if (overdue > 0) {
      risk = Risk.MAKES_OVERDUE;
      effect.add(Plural.count(overdue, "live case falls", "live cases fall") + " due at once");
    }
    long others =
        affected - count(cases, change.causes().and(losesQuorum.or(CaseDifference::overdue)));
    if (others > 0) {
      effect.add(
          others
              + (others < affected ? " more" : "")
              + Plural.choose(others, " live case changes", " live cases change"));
    }
    return new ChangeLine(
        change.text(),
        Collections.min(List.of(risk, change.risk())),
        String.join(" and ", effect),
        change.types());
  }

  private static long count(List<List<CaseDifference>> cases, Predicate<CaseDifference> test) {
    return cases.stream().filter(differences -> differences.stream().anyMatch(test)).count();
  }

  /**
   * Returns the suggested summary of a version. Effects are left out, because they soon go stale.
   */
  public static String summary(List<ChangeLine> lines) {
    String listed =
        lines.stream()
            .limit(MAX_SUMMARY_LINES)
            .map(line -> line.text().replaceFirst("\\.?$", "."))
            .collect(Collectors.joining("\n"));
    return lines.size() > MAX_SUMMARY_LINES
        ? listed + "\nAnd " + (lines.size() - MAX_SUMMARY_LINES) + " more changes."
        : listed;
  }
}
