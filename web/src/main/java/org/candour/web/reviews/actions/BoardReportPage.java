package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/**
 * View model of the action report for a board: each recommendation with its actions and what
 * changed.
 *
 * @param message a summary with the number of actions and the report date
 */
public record BoardReportPage(
    String name, String message, List<Part> parts, String sheet, List<Total> totals) {

  /**
   * The actions for one recommendation of a case.
   *
   * @param recommendation empty for actions that address no recommendation
   */
  public record Part(String from, String recommendation, List<ActionLine> actions) {}

  static BoardReportPage of(
      List<ActionView> actions,
      Caller caller,
      ActionSearchCriteria criteria,
      LocalDate today,
      List<Total> totals) {
    Map<List<String>, List<ActionLine>> parts = new LinkedHashMap<>();
    for (ActionView view : actions) {
      ActionLine line = ActionLine.of(view, today);
      parts
          .computeIfAbsent(
              List.of(
                  line.reference() + (line.type().isEmpty() ? "" : ", " + line.type()),
                  line.recommendation()),
              key -> new ArrayList<>())
          .add(line);
    }

    return new BoardReportPage(
        caller.framework().name(),
        "This lists "
            + Plural.count(actions.size(), "action")
            + " ("
            + criteria.which().label().toLowerCase(java.util.Locale.UK)
            + ") that you can open, on "
            + LondonTime.format(today)
            + ".",
        parts.entrySet().stream()
            .map(e -> new Part(e.getKey().get(0), e.getKey().get(1), e.getValue()))
            .toList(),
        ActionsPage.base(caller) + "/file" + ActionFilterParams.toQueryString(criteria),
        totals);
  }
}
