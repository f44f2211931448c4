package org.candour.web.reporting.history;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.copies.Copy;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Lists, shows and removes imported history. The scrutineer can only read it. */
@Path("p/{partnership}/history")
public class HistoryController extends AbstractPageController {
  private static final int MAX_FORM_BYTES = 256 * 1024;
  private static final Control<String> REASON = Control.text("reason");
  private static final Control<String> FIGURES =
      Control.choice(
          "keepFigures", List.of("yes", "no"), "Select whether to keep it in the figures");
  private static final Control<Integer> REVIEWS =
      Control.text("reviews").map(text -> numberOrZero(text.replace(",", "")));

  @Inject HistoryService historyService;

  @GET
  public Response list(
      @QueryParam("disposal") @DefaultValue("") String disposal,
      @QueryParam("actions") @DefaultValue("") String actions,
      @QueryParam("selected") @DefaultValue("") String review,
      @QueryParam("page") @DefaultValue("1") int page) {
    Caller caller = caller();
    if (actions.equals("open")) {
      require(caller.canReadHistory());
      if (review.isEmpty() || !HistoryService.canImport(caller)) {
        return PageResponses.redirectTo(OpenActionsPage.trackedUrl(caller));
      }
      OpenActionsPage open = openActions(caller, review);
      return trackingFlow(caller, open).show(open.initialValues());
    }
    boolean onlyDue = disposal.equals("due");
    return PageResponses.show(
        "history/list.vm",
        Page.of(caller, MenuSection.SETTINGS, HistoryListPage.TITLE),
        HistoryListPage.of(caller, reviews(caller, onlyDue, Math.max(1, page)), onlyDue));
  }

  /** Gives the selected open actions to their owners. */
  @POST
  @MaxBodySize(MAX_FORM_BYTES)
  public Response track(@QueryParam("selected") @DefaultValue("") String reviews, FormData data) {
    Caller caller = manager();
    return trackingFlow(caller, openActions(caller, reviews))
        .submit(
            data,
            options -> historyService.track(user(), OpenActionsPage.command(data), options),
            OpenActionsPage.trackedUrl(caller),
            FlashMessage.HISTORY_TRACKED);
  }

  /** Builds the form for the past reviews whose ids commas separate or, without any, for all. */
  private OpenActionsPage openActions(Caller caller, String reviews) {
    List<String> ids = List.of(reviews.split(",", -1));
    return OpenActionsPage.of(
        caller,
        found(historyService.withOpenActions(caller.user())).stream()
            .filter(review -> reviews.isEmpty() || ids.contains(review.id()))
            .toList(),
        LondonTime.dayOf(now()));
  }

  private static FormFlow trackingFlow(Caller caller, OpenActionsPage page) {
    return FormFlow.of(
            "history/actions.vm",
            HistoryListPage.subpage(caller, "Give actions to their owners"),
            form -> page)
        .controls(page.controls());
  }

  @GET
  @Path("{pastReview}")
  public Response show(@PathParam("pastReview") String id) {
    Caller caller = caller();
    return PageResponses.show(
        "history/review.vm",
        HistoryListPage.subpage(caller, "Past review"),
        PastReviewPage.of(caller, view(caller, id)));
  }

  @GET
  @Path("{pastReview}/removal")
  public Response removalForm(
      @PathParam("pastReview") String id, @QueryParam("pastItem") @DefaultValue("") String item) {
    Caller caller = manager();
    PastReviewView view = view(caller, id);
    return removalFlow(caller, view, item(view.review(), item)).show();
  }

  @POST
  @Path("{pastReview}/removal")
  public Response remove(@PathParam("pastReview") String id, FormData data) {
    Caller caller = manager();
    PastReviewView view = view(caller, id);
    Optional<PastItem> item = item(view.review(), data.text("pastItem"));
    HistoryCommand.RemoveHistory command =
        new HistoryCommand.RemoveHistory(
            id,
            item.map(PastItem::id),
            REASON.find(data).orElse(""),
            data.is(FIGURES.name(), "yes"));
    return removalFlow(caller, view, item)
        .submit(
            data,
            options -> historyService.remove(user(), command, options),
            HistoryListPage.url(caller) + (item.isPresent() ? Urls.of(id) : ""),
            command.keepFigures()
                ? FlashMessage.HISTORY_DISPOSED_OF
                : FlashMessage.HISTORY_REMOVED);
  }

  @GET
  @Path("removal")
  public Response removeAllForm() {
    return removeAllFlow(manager()).show();
  }

  @POST
  @Path("removal")
  public Response removeAll(FormData data) {
    Caller caller = manager();
    HistoryCommand.RemoveAllHistory command =
        new HistoryCommand.RemoveAllHistory(
            REVIEWS.find(data).orElse(0), REASON.find(data).orElse(""));
    return removeAllFlow(caller)
        .submit(
            data,
            options -> historyService.removeAll(user(), command, options),
            HistoryListPage.url(caller),
            FlashMessage.HISTORY_REMOVED);
  }

  private FormFlow removeAllFlow(Caller caller) {
    return removalFlow(
            caller,
            () ->
                RemovalPage.ofAll(
                    caller,
                    reviews(caller, false, 1).total(),
                    copies(Optional.empty(), Optional.empty())))
        .controls(REVIEWS);
  }

  private FormFlow removalFlow(Caller caller, PastReviewView view, Optional<PastItem> item) {
    PastReview review = view.review();
    boolean due = item.isEmpty() && view.isDueForDisposal();
    FormFlow flow =
        removalFlow(
            caller,
            () ->
                RemovalPage.of(
                        caller,
                        review,
                        item,
                        copies(Optional.of(review.id()), item.map(PastItem::id)))
                    .dueForDisposal(due));
    return due ? flow.controls(FIGURES) : flow;
  }

  private List<Copy> copies(Optional<String> review, Optional<String> item) {
    return found(historyService.previewRemoval(user(), review, item));
  }

  private static FormFlow removalFlow(Caller caller, Supplier<RemovalPage> removal) {
    return FormFlow.of(form -> page(caller, removal.get())).controls(REASON);
  }

  private static FormPage page(Caller caller, RemovalPage removal) {
    return new FormPage(
        "history/removal.vm", HistoryListPage.subpage(caller, removal.title()), removal);
  }

  private static Optional<PastItem> item(PastReview review, String id) {
    return id.isEmpty() ? Optional.empty() : Optional.of(found(review.item(id)));
  }

  private ListRows.Page<PastReviewView> reviews(Caller caller, boolean onlyDue, int page) {
    return found(historyService.list(caller.user(), onlyDue, page));
  }

  private PastReviewView view(Caller caller, String id) {
    return found(historyService.view(caller.user(), id));
  }

  private Caller manager() {
    Caller caller = caller();
    require(caller.canManageHistory());
    return caller;
  }
}
