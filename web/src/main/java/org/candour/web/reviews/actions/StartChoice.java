package org.candour.web.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.form.Option;
import org.candour.web.common.form.FormData;

/** The question whether actions start now or when their plan is agreed. */
public record StartChoice(List<Option> options, String selected) {
  static final String NAME = "start";
  private static final String NOW = "now";
  private static final String LATER = "agreed";

  /** Returns it, unless no review has a step ahead that agrees actions. */
  static List<StartChoice> of(CaseView view, FormData data) {
    Optional<String> recommendation = AddActionsForm.RECOMMENDATION.find(data);

    List<ProposalsView> waiting =
        view.assessment().reviews().stream()
            .map(review -> ProposalsView.of(view, review))
            .filter(proposed -> proposed.actionStep().isPresent())
            .toList();
    if (waiting.isEmpty()) {
      return List.of();
    }
    boolean wait =
        !data.text(NAME).isEmpty()
            ? waits(data)
            : waiting.stream().anyMatch(proposed -> proposed.suggestsWaiting(recommendation));
    return List.of(
        new StartChoice(
            List.of(
                new Option(NOW, "Start now, and tell the owners"),
                new Option(LATER, "Start when the plan is agreed")),
            wait ? LATER : NOW));
  }

  static boolean waits(FormData data) {
    return data.is(NAME, LATER);
  }
}
