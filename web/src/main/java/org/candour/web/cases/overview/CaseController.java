package org.candour.web.cases.overview;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.application.work.worklist.ListService;
import org.candour.web.cases.AgencyRequestCard;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.KnownFactsPage;
import org.candour.web.cases.ManageCasePage;
import org.candour.web.cases.TargetsForm;
import org.candour.web.cases.TaskLinks;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.cases.returns.ReturnsTab;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.jspecify.annotations.Nullable;

/** The pages of a case: its overview, steps, facts and administration. */
@Path("p/{partnership}/cases/{reference}")
public class CaseController extends AbstractPageController {
  @Inject CaseOverviewService caseOverviewService;
  @Inject ListService listService;
  @Inject MatterService matterService;
  @Inject ReturnService returnService;
  @Inject HomeService homeService;
  @Inject ReturnsTab returnsTab;

  @GET
  public Response show(@QueryParam("review") @Nullable String review) {
    CaseOverviewService.CaseOverview overview = found(caseOverviewService.view(user(), reference));
    CaseView view = overview.view();
    Caller caller = view.caller();
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view);
    }
    Page frame = CaseHeader.page(caller, view.title());
    if (view.isLimited()) {
      return showLimited(overview);
    }
    if (view.assessment().reviews().isEmpty()) {
      // A referral without effect has no review to summarise. The list of steps says what to do.
      return PageResponses.show(
          "cases/steps.vm",
          CaseHeader.subpage(view, view.title()),
          new CasePageFactory(view).steps(""));
    }
    CaseHeader head =
        CaseHeader.of(view, "")
            .withDuplicateLink(
                other ->
                    listService.cases(caller.user(), other, 1).rows().stream()
                        .anyMatch(row -> row.reference().equals(other)));
    CasePage page =
        new CaseOverviewBuilder(overview.tasks(), head, overview.background())
            .page(
                overview.intact(),
                review,
                new ReturnsPageBuilder(
                    view, overview.respondents(), Map.of(), returnsTab.sendsEmail(caller)),
                overview.contacts());
    return matterPage(view)
        .map(
            matter ->
                PageResponses.show(
                    "matters/matter.vm",
                    CaseHeader.subpage(view, view.title()),
                    matter.with(page, view)))
        .or(
            () ->
                ReviewerPageBuilder.of(overview, page)
                    .map(own -> PageResponses.show("cases/reviewer.vm", frame, own)))
        .orElseGet(() -> PageResponses.show("cases/case.vm", frame, page));
  }

  private Optional<MatterPage> matterPage(CaseView view) {
    return MatterView.of(view)
        .map(
            matter ->
                MatterPage.of(
                    matter, view, matterService.openableCases(view.caller().user(), matter)));
  }

  private Response showLimited(CaseOverviewService.CaseOverview overview) {
    CaseTaskList tasks = overview.tasks();
    CaseView view = tasks.view();
    Caller caller = view.caller();
    List<ReturnView> requests =
        AgencyRequestCard.outstanding(view).stream()
            .flatMap(locator -> returnService.view(caller.user(), locator).stream())
            .toList();
    Page frame =
        Page.of(
            caller, MenuSection.CASES, requests.isEmpty() ? view.title() : "Information request");
    Page layout = CaseHeader.forSoleRequest(frame, view, homeService);
    LimitedCasePage page =
        LimitedCasePage.of(
            tasks,
            requests,
            homeService.contact(caller.user(), view.reference()),
            overview.contacts());
    return matterPage(view)
        .map(
            matter ->
                PageResponses.show(
                    "matters/request.vm", layout, new MatterPage.Limited(matter, page)))
        .orElseGet(() -> PageResponses.show("cases/limited.vm", layout, page));
  }

  /** Shows every step of the case's reviews. */
  @GET
  @Path("steps")
  public Response steps() {
    CaseView view = openCase();
    return view.toDeclare().isEmpty()
        ? TargetsForm.of(view).flow().show()
        : CaseHeader.redirectToDeclarations(view);
  }

  /** Shows the known facts of the case. */
  @GET
  @Path("known")
  public Response known() {
    return showSubpage("known", "case details", KnownFactsPage::of);
  }

  /** Shows the administrative tasks of the case. */
  @GET
  @Path("manage")
  public Response manage() {
    return showSubpage("manage", "manage case", ManageCasePage::of);
  }

  /** Redirects to the page where a due task is done, or to its status if it cannot be done yet. */
  @GET
  @Path("task/{review}/{step}")
  public Response task() {
    CaseView view = openCase();
    return view.toDeclare().isEmpty()
        ? PageResponses.redirectTo(new TaskLinks(view).url(review, step))
        : DeclarationLinks.redirect(view, CaseHeader.url(view) + Urls.of("task", review, step));
  }

  private Response showSubpage(String template, String title, Function<CaseView, Record> page) {
    CaseView view = openCase();
    return view.toDeclare().isEmpty()
        ? PageResponses.show(
            "cases/" + template + ".vm",
            CaseHeader.subpage(view, view.title() + ": " + title),
            page.apply(view))
        : CaseHeader.redirectToDeclarations(view);
  }
}
