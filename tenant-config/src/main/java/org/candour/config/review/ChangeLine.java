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
    for (Found change : all) {
      groups.computeIfAbsent(change.kind(), kind -> new ArrayList<>()).add(of(change, cases));
    }
    groups.values().forEach(lines -> lines.sort(Comparator.comparing(ChangeLine::risk)));
    return groups;
  }

  /** Returns the lines of every group, in order. */
  public static List<ChangeLine> all(Map<Kind, List<ChangeLine>> groups) {
    return groups.values().stream().flatMap(List::stream).toList();
  }

  private static ChangeLine of(Found change, List<List<CaseDifference>> cases) {
    Predicate<CaseDifference> losesQuorum =
        difference -> difference.kind() == CaseDifference.Kind.NO_QUORUM;
    long stranded = count(cases, change.causes().and(losesQuorum));
    long affected = count(cases, change.causes().and(losesQuorum.negate()));
    long overdue = count(cases, change.causes().and(CaseDifference::overdue));
    List<String> effect = new ArrayList<>();
    Risk risk = affected + stranded > 0 ? Risk.AFFECTS_CASES : change.risk();
    if (stranded > 0) {
      effect.add(
          Plural.count(stranded, "live case", "live cases") + " cannot reach a quorum until moved");
    }
    if (overdue > 0) {
      risk = Risk.MAKES_OVERDUE;
      effect.add(Plural.count(overdue, "live case falls", "live cases fall") + " due at once");
    }
    if (affected > overdue) {
      long others = affected - overdue;
      effect.add(
          others
              + (overdue > 0 ? " more" : "")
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
