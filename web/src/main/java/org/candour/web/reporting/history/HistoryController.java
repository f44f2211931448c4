package org.candour.web.reporting.history;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Lists, shows and removes imported history. The scrutineer can only read it. */
@Path("p/{partnership}/history")
@Controller
@RequestScoped
public class HistoryController extends AbstractController {
  @Inject HistoryService historyService;

  @GET
  public Response list(
      @QueryParam("disposal") @DefaultValue("") String disposal,
      @QueryParam("actions") @DefaultValue("") String actions,
      @QueryParam("page") @DefaultValue("1") int page,
      @QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    if (actions.equals("open")) {
      return PageResponses.show(
          "history/actions.vm",
          HistoryListPage.subpage(caller, "Open imported actions"),
          OpenActionsPage.of(
              caller,
              historyService.withOpenActions(caller.user()).orElseThrow(NotFoundException::new),
              LondonTime.dayOf(now())));
    }
    boolean onlyDue = disposal.equals("due");
    return PageResponses.show(
        "history/list.vm",
        Page.of(caller, MenuSection.CASES, HistoryListPage.TITLE)
            .withBanner(FlashMessage.textFor(done)),
        HistoryListPage.of(caller, reviews(caller, onlyDue, Math.max(1, page)), onlyDue));
  }

  @GET
  @Path("{pastReview}")
  public Response show(
      @PathParam("pastReview") String id, @QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    return PageResponses.show(
        "history/review.vm",
        HistoryListPage.subpage(caller, "Past review").withBanner(FlashMessage.textFor(done)),
        PastReviewPage.of(caller, view(caller, id)));
  }

  @GET
  @Path("{pastReview}/removal")
  public Response removalForm(
      @PathParam("pastReview") String id, @QueryParam("pastItem") @DefaultValue("") String item) {
    Caller caller = businessUnit();
    PastReview review = view(caller, id).review();
    return showForm(
        200,
        caller,
        RemovalPage.of(caller, review, item(review, item), FormData.empty(), List.of()));
  }

  @POST
  @Path("{pastReview}/removal")
  public Response remove(@PathParam("pastReview") String id, FormData form) {
    Caller caller = businessUnit();
    PastReview review = view(caller, id).review();
    Optional<PastItem> item = item(review, form.text("pastItem"));
    return OutcomePage.of(
        historyService.remove(
            caller.user(),
            new HistoryCommand.RemoveHistory(id, item.map(PastItem::id), form.text("reason")),
            options(form)),
        removed ->
            PageResponses.redirectTo(
                HistoryListPage.url(caller) + (item.isPresent() ? Urls.of(id) : ""),
                FlashMessage.HISTORY_REMOVED),
        (status, reasons) ->
            showForm(status, caller, RemovalPage.of(caller, review, item, form, errors(reasons))));
  }

  @GET
  @Path("removal")
  public Response removeAllForm() {
    Caller caller = businessUnit();
    return showForm(
        200,
        caller,
        RemovalPage.ofAll(caller, reviews(caller, false, 1).total(), FormData.empty(), List.of()));
  }

  @POST
  @Path("removal")
  public Response removeAll(FormData form) {
    Caller caller = businessUnit();
    String typed = form.text("reviews").replace(",", "");
    int reviews = typed.matches("\\d{1,9}") ? Integer.parseInt(typed) : 0;
    return OutcomePage.of(
        historyService.removeAll(
            caller.user(),
            new HistoryCommand.RemoveAllHistory(reviews, form.text("reason")),
            options(form)),
        removed ->
            PageResponses.redirectTo(HistoryListPage.url(caller), FlashMessage.HISTORY_REMOVED),
        (status, reasons) ->
            showForm(
                status,
                caller,
                RemovalPage.ofAll(
                    caller, reviews(caller, false, 1).total(), form, errors(reasons))));
  }

  private Response showForm(int status, Caller caller, RemovalPage form) {
    return PageResponses.show(
        status,
        "history/removal.vm",
        HistoryListPage.subpage(caller, form.title()).failing(status != 200),
        form);
  }

  private static Optional<PastItem> item(PastReview review, String id) {
    return id.isEmpty()
        ? Optional.empty()
        : Optional.of(review.item(id).orElseThrow(NotFoundException::new));
  }

  private static CommandOptions options(FormData form) {
    return new CommandOptions(
        EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key());
  }

  private static List<FieldError> errors(List<Reason> reasons) {
    return reasons.stream()
        .map(reason -> FieldError.of(reason, reason.field().orElse("")))
        .toList();
  }

  private ListRows.Page<PastReviewView> reviews(Caller caller, boolean onlyDue, int page) {
    return historyService.list(caller.user(), onlyDue, page).orElseThrow(NotFoundException::new);
  }

  private PastReviewView view(Caller caller, String id) {
    return historyService.view(caller.user(), id).orElseThrow(NotFoundException::new);
  }

  private Caller businessUnit() {
    return Optional.of(caller()).filter(Caller::inBusinessUnit).orElseThrow(NotFoundException::new);
  }
}
