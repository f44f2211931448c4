package org.candour.application.cases.protections;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;

/**
 * Shows the business unit a case's protections, and keeps them, lifts them or allows a phrase. It
 * serves both the page and the API's route for a case's protections.
 */
public record ProtectionService(CommandRunner runner, QueryRunner queries) {

  /**
   * Returns the protections. Empty unless the user is in the business unit and can read the case.
   */
  public Optional<ProtectionsView> view(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            request.caller().inBusinessUnit() && opened.undeclared().isEmpty()
                ? Optional.of(new ProtectionsViewBuilder(request, opened).build())
                : Optional.empty());
  }

  public Outcome<ProtectionsView.Reviewed> execute(
      TenantUser user, String reference, ProtectionCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          List<String> notes = new ProtectionCommandHandler(context, opened).handle(command);
          return new ProtectionsView.Reviewed(
              new ProtectionsViewBuilder(context.request(), context.openCase(reference)).build(),
              notes);
        },
        () -> view(user, reference).map(view -> new ProtectionsView.Reviewed(view, List.of())));
  }
}
