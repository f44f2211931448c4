package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionView;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the action list across all cases.
 *
 * @param board the URL of the board report for the same filter
 * @param sheet the URL of the spreadsheet download
 * @param reminds whether the user may send reminders for overdue actions
 */
public record ActionsPage(
    String action,
    List<Pick> agencies,
    List<Pick> types,
    List<Pick> which,
    String text,
    boolean narrowed,
    List<ActionLine> rows,
    Pager pager,
    String board,
    String sheet,
    boolean reminds,
    String key) {

  static ActionsPage of(
      ListRows.Page<ActionView> page,
      Caller caller,
      ActionSearchCriteria criteria,
      LocalDate today) {
    String base = base(caller);
    String query = ActionFilterParams.toQueryString(criteria);
    return new ActionsPage(
        base,
        picks(
            "Any organisation",
            caller.framework().agencies().values().stream()
                .map(a -> new Pick(a.id(), a.name(), a.id().equals(criteria.agency())))),
        picks(
            "Any type of review",
            caller.framework().reviews().values().stream()
                .map(t -> new Pick(t.id(), t.name(), t.id().equals(criteria.type())))),
        Arrays.stream(ProgressFilter.values())
            .map(
                progressFilter ->
                    new Pick(
                        progressFilter.code(),
                        progressFilter.label(),
                        progressFilter == criteria.which()))
            .toList(),
        criteria.text(),
        !criteria.equals(ActionSearchCriteria.open()),
        page.rows().stream().map(actionView -> ActionLine.of(actionView, today)).toList(),
        Pager.of(page, base + query + "&page="),
        base + "/board" + ActionFilterParams.toQueryString(criteria.forABoard()),
        base + "/file" + query,
        caller.inBusinessUnit()
            && !caller.closed()
            && page.rows().stream().anyMatch(actionView -> actionView.action().isOverdue(today)),
        UUID.randomUUID().toString());
  }

  private static List<Pick> picks(String any, Stream<Pick> all) {
    return Stream.concat(Stream.of(new Pick("", any, false)), all).toList();
  }

  static String base(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "actions");
  }

  static Link link(Caller caller) {
    return Link.to("Actions", base(caller));
  }
}
