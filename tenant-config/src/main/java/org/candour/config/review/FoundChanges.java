package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.ChangeLine.Found;
import org.candour.config.review.ChangeLine.Kind;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.dryrun.CaseDifference;

/**
 * Collects a draft's changes. Each is given its risk, the types of review that it affects, and the
 * differences in live cases that it accounts for.
 */
final class FoundChanges {
  private static final Set<CaseDifference.Kind> DATES =
      Set.of(
          CaseDifference.Kind.SOONER,
          CaseDifference.Kind.LATER,
          CaseDifference.Kind.DATED,
          CaseDifference.Kind.UNDATED,
          CaseDifference.Kind.TIME_LIMIT);

  private static final Set<CaseDifference.Kind> OF_PANELS =
      Set.of(CaseDifference.Kind.PANEL, CaseDifference.Kind.QUORUM, CaseDifference.Kind.NO_QUORUM);

  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final List<Departure> departures;
  private final SharedParts shared;
  private final List<Found> found = new ArrayList<>();

  FoundChanges(DraftComparison comparison, SharedParts shared) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.departures = comparison.departures();
    this.shared = shared;
  }

  List<Found> all() {
    return List.copyOf(found);
  }

  void add(Found change) {
    found.add(change);
  }

  /** Returns the words that begin a line by saying where in the policy the change is. */
  String in(PolicyPath at) {
    String trail = (after.has(at) ? after : before).breadcrumb(at);
    return trail.isEmpty() ? "" : trail + ": ";
  }

  void add(PolicyPath at, Risk risk, String text, boolean affectsCases) {
    boolean national =
        risk != Risk.WORDING
            && risk != Risk.ADDITION
            && !at.isRoot()
            && departures.stream()
                .filter(departure -> !departure.ownerOnly())
                .flatMap(departure -> departure.settings().stream())
                .anyMatch(setting -> PolicyPath.of(setting).isWithin(at));
    Set<List<String>> steps = new HashSet<>();
    for (Framework framework :
        affectsCases
            ? List.of(comparison.oldFramework(), comparison.framework())
            : List.<Framework>of()) {
      String review =
          at.pathwayIn(framework).filter(type -> !type.isOfCase()).map(ReviewType::name).orElse("");
      // A new step also answers for what happens to the steps that now wait for it.
      Stream.concat(
              at.stepIn(framework).stream(),
              at.isStep() && !before.has(at)
                  ? new AdditionDescriber(comparison).followers(at, link -> true).stream()
                  : Stream.empty())
          .forEach(
              step ->
                  Stream.of(step.name(), step.taskName())
                      .forEach(name -> steps.add(List.of(review, name))));
    }
    found.add(
        new Found(
            Sentence.capitalise(text),
            kind(risk),
            national ? Risk.NATIONAL_RULE : risk,
            difference ->
                OF_PANELS.contains(difference.kind())
                    ? changesPanel(at, risk, difference)
                    : steps.contains(List.of(difference.review(), difference.step()))
                        && (at.isStep()
                            || DATES.contains(difference.kind()) == at.endsWith("limits")),
            shared.typesUsing(at)));
  }

  private static Kind kind(Risk risk) {
    return switch (risk) {
      case ADDITION -> Kind.ADDED;
      case REMOVAL -> Kind.REMOVED;
      default -> Kind.CHANGED;
    };
  }

  /**
   * Returns whether a change at a path accounts for a difference in the panel that takes a step.
   */
  private boolean changesPanel(PolicyPath at, Risk risk, CaseDifference difference) {
    return comparison.oldFramework().pathways().stream()
        .filter(type -> difference.review().equals(type.isOfCase() ? "" : type.name()))
        .flatMap(
            type ->
                Stream.concat(
                    type.steps().stream(),
                    comparison.framework().pathway(type.id()).stream()
                        .flatMap(now -> now.steps().stream())))
        .filter(step -> step.name().equals(difference.step()))
        .flatMap(step -> step.owner().bodyId().stream())
        .map(PolicyPath.of("bodies")::child)
        .filter(at::isWithin)
        .anyMatch(
            panel ->
                switch (difference.kind()) {
                  case QUORUM ->
                      Stream.of("quorum", "recommended quorum", "business")
                          .map(panel::child)
                          .anyMatch(at::isWithin);
                  case NO_QUORUM ->
                      risk == Risk.REMOVAL
                          ? at.equals(panel) || at.isWithin(panel.child("seats"))
                          : at.endsWith("agency") || at.endsWith("held by");
                  default ->
                      Stream.of("seats", "chair", "decides by", "business")
                          .map(panel::child)
                          .anyMatch(at::isWithin);
                });
  }
}
