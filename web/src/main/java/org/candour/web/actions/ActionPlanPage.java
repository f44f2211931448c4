package org.candour.web.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.actions.ActionView;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.ActionPlan;
import org.candour.web.cases.CaseHeader;

/**
 * View model of a case's action plan: each recommendation with its actions, then the actions that
 * address none.
 *
 * @param told the parties that the policy requires to be notified of the plan
 * @param add the URL for adding more; empty if the user may not add any
 */
public record ActionPlanPage(
    CaseHeader head, List<Part> parts, List<PlanNotificationDuties.Duty> told, String add) {

  /**
   * A recommendation with its actions.
   *
   * @param title empty for actions that address no recommendation
   * @param add the URL for adding an action to it; empty if the user may not add any
   */
  public record Part(String title, String text, List<ActionLine> actions, String add) {}

  static ActionPlanPage of(CaseView view, List<ActionView> actions, LocalDate today) {
    String base = CaseHeader.url(view.caller(), view.reference()) + "/actions";
    String add =
        view.caller().inBusinessUnit()
                && !view.caller().closed()
                && view.assessment().mistake().isEmpty()
                && !view.assessment().reviews().isEmpty()
            ? base + "/add"
            : "";
    List<Part> parts = new ArrayList<>();
    for (ActionPlan.Recommendation recommendation : view.assessment().plan().recommendations()) {
      String id = recommendation.recommendation();
      parts.add(
          new Part(
              "Recommendation " + ActionView.number(id),
              recommendation.text().words(),
              lines(actions, Optional.of(id), today),
              add.isEmpty() ? "" : add + "?recommendation=" + id));
    }
    List<ActionLine> others = lines(actions, Optional.empty(), today);
    if (!others.isEmpty()) {
      parts.add(new Part("", "", others, ""));
    }
    return new ActionPlanPage(
        CaseHeader.of(view, "/actions"), parts, PlanNotificationDuties.of(view), add);
  }

  private static List<ActionLine> lines(
      List<ActionView> actions, Optional<String> recommendation, LocalDate today) {
    return actions.stream()
        .filter(actionView -> actionView.action().recommendation().equals(recommendation))
        .map(actionView -> ActionLine.of(actionView, today))
        .toList();
  }
}
