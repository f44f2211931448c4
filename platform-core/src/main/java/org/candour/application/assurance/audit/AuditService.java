package org.candour.application.assurance.audit;

import java.util.Optional;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.document.write.xlsx.SpreadsheetDownload;

/**
 * Commands and queries on an audit. It is opened, sent, chased and reported like any other matter.
 */
public record AuditService(CommandRunner runner, QueryRunner queries) {
  /**
   * Returns an audit and logs the access. Empty if the user has no access or it is not an audit.
   */
  public Optional<AuditView> view(TenantUser user, String reference) {
    return queries.ofCase(user, reference, AuditView::of);
  }

  /** Returns one agency's form about one subject, or about {@link AuditSubject#SELF}. */
  public Optional<AuditFormView> form(
      TenantUser user, String reference, String agency, String subject) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            AuditView.of(request, opened)
                .flatMap(view -> new AuditForms(request, view).find(agency, subject)));
  }

  /** Returns the grid and the answers as a workbook, and logs the export. */
  public Optional<SpreadsheetDownload> spreadsheet(TenantUser user, String reference) {
    return queries
        .ofCase(user, ReadKind.EXPORT, reference, AuditView::of)
        .map(
            view ->
                new SpreadsheetDownload(
                    "audit-" + view.caseView().reference(), new AuditWorkbook(view)));
  }

  public Outcome<AuditView> execute(
      TenantUser user, String reference, AuditCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          new AuditCommandHandler(context, opened, require(context, opened)).execute(command);
          return require(context, context.openCase(reference));
        },
        () -> view(user, reference));
  }

  private static AuditView require(CommandContext context, RequestContext.OpenedCase opened) {
    return AuditView.of(context.request(), opened)
        .orElseThrow(() -> RollbackException.notFound("audit"));
  }
}
