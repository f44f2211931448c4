package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.late.LateListService;
import org.candour.application.work.scrutiny.ScrutinyWorkspaceService;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.reporting.board.LateTable;
import org.candour.web.reporting.comparison.AbstractComparisonController;
import org.candour.web.reporting.comparison.ComparisonPage;

/** The pages that cover all of a scrutineer's partnerships. Anyone else gets 404. */
@Path("scrutiny")
public class ComparisonController extends AbstractComparisonController {

  @Inject ScrutinyWorkspaceService workspaceService;

  @Inject LateListService lateListService;
  @Inject BoardOverviewService boardOverviewService;
  @Inject PageClock clock;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response compare() {
    return PageResponses.show(
        "scrutiny/comparison.vm",
        WorkspaceUrls.page(ScrutineerMenu.COMPARE, "Compare partnerships"),
        ComparisonPage.of(ofAllPartnerships()));
  }

  @GET
  @Path("late")
  public Response late() {
    return PageResponses.show(
        "scrutiny/late.vm",
        WorkspaceUrls.page(ScrutineerMenu.HOME, "Late or waiting"),
        new ScrutinyLatePage(
            workspaces().stream()
                .map(ScrutinyWorkspace::caller)
                .flatMap(
                    caller ->
                        boardOverviewService
                            .late(caller.user())
                            .map(list -> LateTable.of(caller, list))
                            .stream())
                .toList()));
  }

  @GET
  @Path("home")
  public Response home() {
    List<ScrutinyWorkspace> workspaces = workspaces();
    ScrutinyHomePage page =
        ScrutinyHomePage.of(
            workspaces, lateListService::counts, comparisonService::timeliness, today());
    return PageResponses.show(
        "scrutiny/home.vm", WorkspaceUrls.page(ScrutineerMenu.HOME, page.heading()), page);
  }

  @GET
  @Path("audits")
  public Response audits() {
    return PageResponses.show(
        "scrutiny/audits.vm",
        WorkspaceUrls.page(ScrutineerMenu.AUDITS, "Audits"),
        ScrutinyAuditListPage.of(workspaces(), today()));
  }

  @GET
  @Path("recommendations")
  public Response recommendations() {
    return PageResponses.show(
        "scrutiny/recommendations.vm",
        WorkspaceUrls.page(ScrutineerMenu.RECOMMENDATIONS, "Recommendations"),
        ScrutinyAuditListPage.of(workspaces(), today()));
  }

  @GET
  @Path("diary")
  public Response diary() {
    return PageResponses.show(
        "scrutiny/diary.vm",
        WorkspaceUrls.page(ScrutineerMenu.DIARY, "Diary"),
        DiaryPage.of(workspaces(), today()));
  }

  private List<ScrutinyWorkspace> workspaces() {
    List<ScrutinyWorkspace> workspaces = workspaceService.workspaces(account());
    require(!workspaces.isEmpty());
    return workspaces;
  }

  private LocalDate today() {
    return LondonTime.dayOf(clock.instant());
  }
}
