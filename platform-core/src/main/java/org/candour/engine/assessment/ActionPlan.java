package org.candour.engine.assessment;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus.State;
import org.candour.engine.assessment.ActionStatus.Update;
import org.candour.engine.validation.KnownEntry;

/** The recommendations of a case's reviews, and the current status of every agreed action. */
public record ActionPlan(List<Recommendation> recommendations, List<ActionStatus> actions) {
  private static final ActionPlan NONE = new ActionPlan(List.of(), List.of());

  public ActionPlan {
    recommendations = List.copyOf(recommendations);
    actions = List.copyOf(actions);
  }

  /**
   * A recommendation.
   *
   * @param sequence the sequence number of the entry that made it
   * @param fromReport whether it was adopted by signing off the report that lists it
   * @param firstMade the sequence number of the entry that made it before any rewording
   */
  public record Recommendation(
      String recommendation,
      long sequence,
      String review,
      Optional<String> step,
      Value text,
      Optional<Value> how,
      Optional<RecommendationAnswered> answer,
      boolean fromReport,
      long firstMade) {
    private Recommendation answered(RecommendationAnswered given) {
      return new Recommendation(
          recommendation,
          sequence,
          review,
          step,
          text,
          how,
          Optional.of(given),
          fromReport,
          firstMade);
    }

    /**
     * Returns these words with the origin of the earlier ones, and their response if it has none.
     */
    private Recommendation inPlaceOf(Recommendation earlier) {
      return new Recommendation(
          recommendation,
          sequence,
          review,
          earlier.step,
          text,
          how,
          answer.or(earlier::answer),
          fromReport,
          earlier.firstMade);
    }

    /** Returns the id of its latest wording, if this is an earlier one. */
    public Optional<String> rewordedAs() {
      return answer.flatMap(RecommendationAnswered::rewordedAs);
    }

    /** Returns the reason given with the partnership's response. */
    public Optional<Value> reason() {
      return answer.map(answered -> answered.answers().get(RecommendationAnswered.REASON));
    }

    public boolean isSuperseded() {
      return answer
          .filter(answered -> answered.response() == RecommendationAnswered.Response.SUPERSEDED)
          .isPresent();
    }

    /** Whether the partnership has said why it needs no action. */
    public boolean needsNoAction() {
      return answer
          .filter(answered -> answered.response() != RecommendationAnswered.Response.ACCEPTED)
          .isPresent();
    }
  }

  /** Returns the empty plan. */
  public static ActionPlan none() {
    return NONE;
  }

  /** Builds the plan from a case's entries, which must be in order. */
  public static ActionPlan of(List<KnownEntry> journal) {
    Map<String, Recommendation> recommendations = new LinkedHashMap<>();
    Map<String, ActionStatus> actions = new LinkedHashMap<>();
    Map<String, RecommendationAnswered> reworded = new HashMap<>();
    Map<String, Recommendation> beforeResponse = new HashMap<>();
    for (KnownEntry known : journal) {
      JournalEvent event = known.event();
      if (event instanceof ProposalEvent.ProposalAdopted adopted) {
        actions.replaceAll(
            (id, action) -> action.relinked(adopted.proposal(), adopted.adoptedAs()));
      }
      if (!(event instanceof ActionPlanEvent) || !known.isActive()) {
        continue;
      }
      if (event instanceof Recommended recommended) {
        recommendations.put(
            recommended.recommendation(),
            new Recommendation(
                recommended.recommendation(),
                known.sequence(),
                recommended.review(),
                recommended.step(),
                recommended.answers().getOrDefault(Recommended.TEXT, new Value.NotKnown()),
                Optional.ofNullable(recommended.answers().get(Recommended.HOW)),
                Optional.empty(),
                recommended.comesFromReport(),
                known.sequence()));
      } else if (event instanceof RecommendationAnswered answered) {
        if (answered.rewordedAs().isPresent()) {
          reworded.put(answered.recommendation(), answered);
          if (!answered.comesFromReport()) {
            // It was taken for superseded, which its new words must not inherit.
            recommendations.computeIfPresent(
                answered.recommendation(),
                (id, made) -> made.isSuperseded() ? beforeResponse.getOrDefault(id, made) : made);
          }
        } else {
          Optional.ofNullable(recommendations.get(answered.recommendation()))
              .filter(made -> !made.isSuperseded())
              .ifPresent(made -> beforeResponse.put(made.recommendation(), made));
          recommendations.computeIfPresent(
              answered.recommendation(), (id, made) -> made.answered(answered));
        }
      } else if (event instanceof ActionAgreed actionAgreed) {
        actions.put(
            actionAgreed.action(),
            ActionStatus.of(known.sequence(), known.happened(), actionAgreed));
      } else if (event instanceof ActionEvent update) {
        actions.computeIfPresent(
            update.action(),
            (id, before) ->
                after(before, known, event)
                    .withImpact(before.impact().after(known))
                    .withTimeRequest(TimeRequest.after(before, known)));
      }
    }
    if (!reworded.isEmpty()) {
      Rewordings rewordings = Rewordings.in(journal);
      passOn(recommendations, reworded, rewordings);
      actions.replaceAll(
          (id, action) ->
              action
                  .recommendation()
                  .map(named -> action.relinked(named, rewordings.latest(named)))
                  .orElse(action));
    }
    // Actions survive the withdrawal of their recommendation.
    actions.replaceAll((id, action) -> action.unlinkedUnlessIn(recommendations.keySet()));
    return recommendations.isEmpty() && actions.isEmpty()
        ? NONE
        : new ActionPlan(List.copyOf(recommendations.values()), List.copyOf(actions.values()));
  }

  /** Gives each latest wording what its earlier ones had, and marks those as replaced by it. */
  private static void passOn(
      Map<String, Recommendation> recommendations,
      Map<String, RecommendationAnswered> reworded,
      Rewordings rewordings) {
    Map<String, Recommendation> byLatest = new HashMap<>();
    recommendations.replaceAll(
        (id, made) -> {
          String latest = rewordings.latest(id);
          Recommendation whole =
              byLatest.merge(latest, made, (earlier, later) -> later.inPlaceOf(earlier));
          RecommendationAnswered replaced = reworded.get(id);
          return replaced == null || latest.equals(id)
              ? whole
              : made.answered(
                  new RecommendationAnswered(
                      id, replaced.response(), Optional.of(latest), replaced.answers()));
        });
  }

  private static ActionStatus after(ActionStatus before, KnownEntry known, JournalEvent event) {
    if (event instanceof ActionChanged actionChanged) {
      // The day of recording, so that backdating a change cannot undo a missed date.
      return before.changed(actionChanged, LondonTime.dayOf(known.entry().metadata().recorded()));
    }
    if (!(event instanceof ActionReported || event instanceof ActionAnswered)) {
      return before;
    }
    return before.withUpdate(
        new Update(
            known.sequence(),
            known.happened(),
            known.entry().metadata().by().person(),
            event instanceof ActionReported actionReported
                ? before.stateAfter(actionReported.progress())
                : answered(before.state(), (ActionAnswered) event),
            Optional.ofNullable(event.answers().get(ActionReported.TEXT))),
        event instanceof ActionReported);
  }

  private static State answered(State before, ActionAnswered actionAnswered) {
    if (!actionAnswered.accepted()) {
      return State.UNDER_WAY;
    }
    // A sign-off completes nothing once the report that it answered has been withdrawn.
    return switch (before) {
      case CANNOT -> State.GIVEN_UP;
      case DONE -> State.ACCEPTED;
      default -> before;
    };
  }

  /** Counts the agencies that have yet to accept an open action. */
  public long ownersYetToAccept() {
    return actions.stream()
        .filter(action -> action.state().isOpen() && action.acceptedAt().isEmpty())
        .map(ActionStatus::agency)
        .distinct()
        .count();
  }

  public Optional<ActionStatus> action(String id) {
    return actions.stream().filter(action -> action.action().equals(id)).findFirst();
  }

  /** Finds an action only if it came from this review, which is how its attachments are stored. */
  public Optional<ActionStatus> action(String id, String review) {
    return action(id).filter(action -> action.review().equals(review));
  }

  public Optional<Recommendation> recommendation(String id) {
    return recommendations.stream()
        .filter(recommendation -> recommendation.recommendation().equals(id))
        .findFirst();
  }

  /** Finds the latest wording of a recommendation. */
  public Optional<Recommendation> latestWording(String id) {
    return recommendation(id).flatMap(made -> recommendation(made.rewordedAs().orElse(id)));
  }

  /** Returns the wordings that a recommendation's latest one replaced, oldest first. */
  public List<Recommendation> earlierWordings(Recommendation latest) {
    Optional<String> id = Optional.of(latest.recommendation());
    return recommendations.stream().filter(made -> made.rewordedAs().equals(id)).toList();
  }

  /** Returns the number that readers know a recommendation by, which is that of its first words. */
  public String numberOf(String id) {
    String first =
        latestWording(id)
            .flatMap(latest -> earlierWordings(latest).stream().findFirst())
            .map(Recommendation::recommendation)
            .orElse(id);
    return first.substring(first.lastIndexOf('-') + 1);
  }

  /** Returns the latest wordings, each in the place of its first. */
  public List<Recommendation> inNumberOrder() {
    return recommendations.stream()
        .map(made -> made.rewordedAs().flatMap(this::recommendation).orElse(made))
        .distinct()
        .toList();
  }

  /** Returns each recommendation once, in its latest wording. */
  public List<Recommendation> latestWordings() {
    return recommendations.stream().filter(made -> made.rewordedAs().isEmpty()).toList();
  }

  /**
   * Returns the actions that respond to a recommendation or, if it is empty, those that respond to
   * none.
   */
  public List<ActionStatus> actionsFor(Optional<String> recommendation) {
    return actions.stream()
        .filter(action -> action.recommendation().equals(recommendation))
        .toList();
  }

  public boolean isEmpty() {
    return recommendations.isEmpty() && actions.isEmpty();
  }

  /** Returns the part of the plan that came from one review or answers its recommendations. */
  public ActionPlan ofReview(String review) {
    List<Recommendation> own =
        recommendations.stream().filter(each -> each.review().equals(review)).toList();
    return new ActionPlan(
        own,
        actions.stream()
            .filter(
                action ->
                    action.review().equals(review)
                        || action
                            .recommendation()
                            .flatMap(this::recommendation)
                            .filter(own::contains)
                            .isPresent())
            .toList());
  }

  /** Returns the response recorded for a recommendation. An action does not imply one. */
  public Optional<RecommendationAnswered.Response> response(Recommendation recommendation) {
    return recommendation.answer().map(RecommendationAnswered::response);
  }

  /** Returns the recommendations with no reason and no action, other than abandoned ones. */
  public List<Recommendation> unanswered() {
    return recommendations.stream()
        .filter(each -> !each.needsNoAction())
        .filter(
            each ->
                actionsFor(Optional.of(each.recommendation())).stream()
                    .allMatch(action -> action.state() == State.GIVEN_UP))
        .toList();
  }
}
