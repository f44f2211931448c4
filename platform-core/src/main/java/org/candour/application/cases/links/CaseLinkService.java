package org.candour.application.cases.links;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseLinkHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;

/** Links related cases of one partnership. A link gives nobody access to either case. */
public record CaseLinkService(CommandRunner runner, QueryRunner queries) {

  /** A case, with the linked cases that its reader may know of. */
  public record Links(CaseView view, List<LinkedCase> cases) {}

  public Optional<Links> view(TenantUser user, String reference) {
    return queries.ofCase(
        user, reference, (request, opened) -> Optional.of(links(request, opened)));
  }

  public Outcome<Links> execute(
      TenantUser user, String reference, CaseLinkCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          new CaseLinkHandler(context.request()).apply(opened, command);
          return links(context.request(), context.openCase(reference));
        },
        () -> view(user, reference));
  }

  private static Links links(RequestContext request, RequestContext.OpenedCase opened) {
    CaseView view = CaseService.currentView(request, opened);
    return new Links(view, LinkedCase.of(request, view));
  }
}
