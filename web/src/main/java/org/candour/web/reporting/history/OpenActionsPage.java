package org.candour.web.reporting.history;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryService;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/** View model of the form that gives open imported actions to their owners, earliest due first. */
public record OpenActionsPage(List<Row> rows, String action, List<Option> agencies) {
  private static final String ACTIONS = "actions";
  private static final int REVIEWS_IN_URL = 40;

  /** One action. Its owner or due date is empty if the plan did not give one. */
  public record Row(
      String id,
      String href,
      String text,
      String review,
      String owner,
      String due,
      String status,
      String notes) {}

  /** Returns the URL of the page with the actions of these past reviews selected. */
  static String url(Caller caller, List<String> reviews) {
    return HistoryListPage.url(caller)
        + "?actions=open&selected="
        + reviews.stream().limit(REVIEWS_IN_URL).collect(Collectors.joining(","));
  }

  static String trackedUrl(Caller caller) {
    return Urls.inPartnership(caller, ACTIONS);
  }

  /** Returns how many rows can be selected, from the first. */
  public int selectable() {
    return Math.min(rows.size(), HistoryService.MAX_TRACKED);
  }

  FormData initialValues() {
    return FormData.empty().with(ACTIONS, rows.stream().limit(selectable()).map(Row::id).toList());
  }

  List<Control<?>> controls() {
    List<Control<?>> controls = new ArrayList<>();
    for (Row row : rows) {
      Predicate<FormData> selected = data -> data.all(ACTIONS).contains(row.id());
      String name = ImportRow.quote(row.text());
      if (row.owner().isEmpty()) {
        controls.add(agency(row.id()).required("Select the owner of " + name).onlyIf(selected));
      }
      if (row.due().isEmpty()) {
        controls.add(due(row.id()).required("Enter the due date of " + name).onlyIf(selected));
      }
    }
    return controls;
  }

  static HistoryCommand.TrackImportedActions command(FormData data) {
    return new HistoryCommand.TrackImportedActions(
        data.all(ACTIONS).stream()
            .map(
                id ->
                    new HistoryCommand.TrackImportedActions.Selected(
                        id, agency(id).find(data), due(id).find(data)))
            .toList());
  }

  private static Control<String> agency(String id) {
    return Control.text("agency-" + id);
  }

  private static Control<LocalDate> due(String id) {
    return Control.date("due-" + id, "Due date");
  }

  public static OpenActionsPage of(Caller caller, List<PastReview> reviews, LocalDate today) {
    return new OpenActionsPage(
        reviews.stream()
            .flatMap(
                review -> review.openActions().stream().map(action -> Map.entry(review, action)))
            .sorted(
                Comparator.comparing(
                    entry -> entry.getValue().progress().due().orElse(LocalDate.MAX)))
            .map(entry -> row(caller, entry.getKey(), entry.getValue(), today))
            .toList(),
        url(caller, reviews.stream().map(PastReview::id).toList()),
        caller.framework().agencies().values().stream()
            .map(agency -> new Option(agency.id(), agency.name()))
            .toList());
  }

  private static Row row(Caller caller, PastReview review, PastItem action, LocalDate today) {
    PastItem.Progress progress = action.progress();
    return new Row(
        action.id(),
        HistoryListPage.url(caller) + Urls.of(review.id()) + "#item-" + action.id(),
        action.text(),
        review.reference(),
        progress.agency().isEmpty()
            ? ""
            : caller.framework().register().agencyName(progress.agency()),
        progress.due().map(LondonTime::format).orElse(""),
        progress.isOverdue(today) ? "Overdue" : progress.status().label(),
        progress.hasOwnerAndDueDate() ? "" : action.notes());
  }
}
