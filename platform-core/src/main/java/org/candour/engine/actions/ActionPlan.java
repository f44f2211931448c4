package org.candour.engine.actions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding.Said;
import org.candour.engine.actions.ActionStanding.State;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.Recommended;
import org.candour.journal.OnAction;

/** The recommendations of a case's reviews, and the current status of every agreed action. */
public record ActionPlan(List<Recommendation> recommendations, List<ActionStanding> actions) {
  private static final ActionPlan NONE = new ActionPlan(List.of(), List.of());

  public ActionPlan {
    recommendations = List.copyOf(recommendations);
    actions = List.copyOf(actions);
  }

  /**
   * A recommendation.
   *
   * @param place the sequence number of the entry that made it
   */
  public record Recommendation(
      String recommendation, long place, String review, Optional<String> step, Value text) {}

  /** Returns the empty plan. */
  public static ActionPlan none() {
    return NONE;
  }

  /** Builds the plan from a case's entries, which must be in order. */
  public static ActionPlan of(List<KnownEntry> journal) {
    Map<String, Recommendation> recommendations = new LinkedHashMap<>();
    Map<String, ActionStanding> actions = new LinkedHashMap<>();
    for (KnownEntry known : journal) {
      Happening what = known.what();
      if (!(what instanceof OnAction || what instanceof Recommended) || !known.stands()) {
        continue;
      }
      if (what instanceof Recommended it) {
        recommendations.put(
            it.recommendation(),
            new Recommendation(
                it.recommendation(),
                known.place(),
                it.review(),
                it.step(),
                it.answers().getOrDefault(Recommended.TEXT, new Value.NotKnown())));
      } else if (what instanceof ActionAgreed it) {
        actions.put(it.action(), ActionStanding.of(known.place(), known.happened(), it));
      } else {
        actions.computeIfPresent(
            ((OnAction) what).action(), (id, before) -> after(before, known, what));
      }
    }
    // Actions survive the withdrawal of their recommendation.
    actions.replaceAll((id, its) -> its.answeringOneOf(recommendations.keySet()));
    return recommendations.isEmpty() && actions.isEmpty()
        ? NONE
        : new ActionPlan(List.copyOf(recommendations.values()), List.copyOf(actions.values()));
  }

  private static ActionStanding after(ActionStanding before, KnownEntry known, Happening what) {
    if (what instanceof ActionChanged it) {
      return before.changed(it);
    }
    return before.coming(
        new Said(
            known.place(),
            known.happened(),
            known.entry().stamp().by().person(),
            what instanceof ActionReported it
                ? ActionStanding.state(it.progress())
                : answered(before.state(), (ActionAnswered) what),
            Optional.ofNullable(what.answers().get(ActionReported.TEXT))));
  }

  private static State answered(State before, ActionAnswered it) {
    if (!it.accepted()) {
      return State.UNDER_WAY;
    }
    return before == State.CANNOT ? State.GIVEN_UP : State.ACCEPTED;
  }

  public Optional<ActionStanding> action(String id) {
    return actions.stream().filter(one -> one.action().equals(id)).findFirst();
  }

  /** Finds an action only if it came from this review, which is how its attachments are stored. */
  public Optional<ActionStanding> action(String id, String review) {
    return action(id).filter(its -> its.review().equals(review));
  }

  public Optional<Recommendation> recommendation(String id) {
    return recommendations.stream().filter(one -> one.recommendation().equals(id)).findFirst();
  }

  /**
   * Returns the actions that respond to a recommendation or, if it is empty, those that respond to
   * none.
   */
  public List<ActionStanding> answering(Optional<String> recommendation) {
    return actions.stream().filter(one -> one.recommendation().equals(recommendation)).toList();
  }

  public boolean isEmpty() {
    return recommendations.isEmpty() && actions.isEmpty();
  }
}
