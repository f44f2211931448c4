package org.candour.application.cases.overview;

import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;

/** Reads what a case's overview page shows, in one transaction. */
public record CaseOverviewService(QueryRunner queries) {
  /**
   * A case with what its overview page needs besides.
   *
   * @param intact whether the hash chain of its journal verifies
   * @param respondents who can respond for each agency whose return is outstanding; empty outside
   *     the business unit
   */
  public record CaseOverview(CaseView view, boolean intact, Map<String, Respondents> respondents) {}

  /** Returns the current view of a case with its journal verified, and logs the access. */
  public Optional<CaseOverview> view(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        ReadKind.CASE,
        reference,
        (request, opened) ->
            Optional.of(
                new CaseOverview(
                    CaseService.currentView(request, opened),
                    isIntact(request, opened.row().id()),
                    ReturnRequestService.outstandingRespondents(request, opened))));
  }

  private static boolean isIntact(RequestContext request, String id) {
    return JournalReader.isIntact(
        request.partnership(), request.tx().journals().of(request.partnership(), id));
  }
}
