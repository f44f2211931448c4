package org.candour.web.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.form.Option;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The question whether actions start now or when their plan is agreed.
 *
 * @param selected empty if the user must choose
 */
public record StartChoice(List<Option> options, String selected) {
  static final String NAME = "start";
  static final String NOW = "now";
  private static final String LATER = "agreed";

  /** Returns it, unless no review has a step ahead that agrees actions. */
  static List<StartChoice> of(CaseView view, FormData data) {
    List<ProposalsView> waiting = awaitingPlan(view);
    if (waiting.isEmpty()) {
      return List.of();
    }
    return List.of(
        new StartChoice(
            List.of(
                new Option(NOW, "Start now, and tell the owners"),
                new Option(LATER, "Start when the plan is agreed")),
            isAnswered(data) ? data.text(NAME) : suggestion(waiting, data)));
  }

  /** Without an answer actions start now, unless that could be a mistake. */
  static List<FieldError> validate(CaseView view, FormData data) {
    return !isAnswered(data) && dependsOnRecommendation(awaitingPlan(view))
        ? List.of(FieldError.input(NAME, "Select when the actions start"))
        : List.of();
  }

  private static List<ProposalsView> awaitingPlan(CaseView view) {
    return view.assessment().reviews().stream()
        .map(review -> ProposalsView.of(view, review))
        .filter(proposed -> proposed.actionStep().isPresent())
        .toList();
  }

  /** Empty if it depends on a recommendation that the user may still select. */
  private static String suggestion(List<ProposalsView> waiting, FormData data) {
    Optional<String> recommendation = AddActionsForm.RECOMMENDATION.find(data);
    if (waiting.stream().anyMatch(proposed -> proposed.suggestsWaiting(recommendation))) {
      return LATER;
    }
    return dependsOnRecommendation(waiting) ? "" : NOW;
  }

  private static boolean dependsOnRecommendation(List<ProposalsView> waiting) {
    return waiting.stream().anyMatch(proposed -> proposed.proposals().anyRecommendationProposed());
  }

  private static boolean isAnswered(FormData data) {
    return data.is(NAME, NOW) || waits(data);
  }

  static boolean waits(FormData data) {
    return data.is(NAME, LATER);
  }
}
