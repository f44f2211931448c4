package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.form.Option;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model of the action list across all cases.
 *
 * @param board the URL of the board report for the same filter
 * @param sheet the URL of the spreadsheet download
 * @param canRemind whether the user may send reminders for overdue actions
 * @param imported how many open imported actions are not in the list, because no one has them
 */
public record ActionsPage(
    String action,
    List<Option> agencies,
    List<Option> types,
    List<Option> statuses,
    ActionSearchCriteria criteria,
    boolean narrowed,
    List<ActionLine> rows,
    Pager pager,
    String board,
    String sheet,
    boolean canRemind,
    List<Total> totals,
    int imported,
    String history,
    boolean canImport) {

  static ActionsPage of(
      ListRows.Page<ActionView> page,
      Caller caller,
      ActionSearchCriteria criteria,
      LocalDate today,
      int imported,
      List<Total> totals) {
    String base = base(caller);
    String query = ActionFilterParams.toQueryString(criteria);
    return new ActionsPage(
        base,
        caller.framework().agencies().values().stream()
            .map(agency -> new Option(agency.id(), agency.name()))
            .toList(),
        caller.framework().reviews().values().stream()
            .map(type -> new Option(type.id(), type.name()))
            .toList(),
        Arrays.stream(ProgressFilter.values())
            .map(filter -> new Option(filter.code(), filter.label()))
            .toList(),
        criteria,
        !criteria.equals(ActionSearchCriteria.open()),
        page.rows().stream().map(actionView -> ActionLine.of(actionView, today)).toList(),
        Pager.of(page, base + query + "&page="),
        base + "/board" + ActionFilterParams.toQueryString(criteria.forABoard()),
        base + "/file" + query,
        caller.canChangeCases()
            && page.rows().stream().anyMatch(actionView -> actionView.action().isOverdue(today)),
        totals,
        imported,
        Urls.of("p", caller.user().partnership().value(), "history"),
        HistoryService.canImport(caller));
  }

  static String base(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "actions");
  }

  static Link link(Caller caller) {
    return Link.to("Actions", base(caller));
  }
}
