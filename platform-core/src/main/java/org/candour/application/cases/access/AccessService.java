package org.candour.application.cases.access;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AccessRequestCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.messaging.mail.MailService;
import org.candour.domain.rule.Reason;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.CaseVisibilityFilter;

/** Views and changes who has access to a case. Only the view discloses case content. */
public record AccessService(CommandRunner runner, QueryRunner queries) {

  /**
   * What a user is shown before they declare.
   *
   * @param names the subject and their family; none unless the user reads a review or is asked for
   *     a return
   * @param onlySuppliesInformation whether they are asked for a return and take no other part
   */
  public record Briefing(List<String> names, boolean onlySuppliesInformation) {}

  /** Acknowledges an access request without revealing whether the case exists. */
  public record RequestAccepted() {}

  /**
   * The result of an access command.
   *
   * @param open whether the caller still has access to the case
   */
  public record AccessResult(String reference, boolean open) {}

  /**
   * Returns who has access to a case. Empty for users who can neither decide requests nor declare
   * conflicts of interest for others.
   */
  public Optional<AccessView> view(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        ReadKind.ACCESS,
        reference,
        (request, opened) ->
            handler(new CommandContext(request, CommandOptions.now())).view(opened));
  }

  /**
   * Returns every agency with its possible contacts for a case, and no other case content. Empty
   * unless the caller is in the business unit, which sets the contacts.
   */
  public List<AccessView.AgencyRepresentatives> contacts(TenantUser user, String reference) {
    return queries
        .find(
            user,
            request ->
                request
                    .open(reference)
                    .filter(opened -> request.caller().canManageCases())
                    .map(opened -> new AgencyRepresentativeViewBuilder(request, opened).all()))
        .orElse(List.of());
  }

  /**
   * Requests access to a case by reference. The response is the same whether or not the case
   * exists. Response times are not equalised.
   */
  public Outcome<RequestAccepted> requestAccess(
      TenantUser user, String reference, String reason, CommandOptions options) {
    if (reason.isBlank()) {
      return queries.read(user, RequestContext::caller).isEmpty()
          ? new Outcome.NotFound<>("partnership")
          : new Outcome.Refused<>(List.of(Reason.input("reason", "Enter why you need access.")));
    }
    return runner.onPartnership(
        user,
        reference.strip(),
        new AccessRequestCommand.RequestAccess(reference, reason),
        options,
        context -> recordRequest(context.request(), reference.strip(), reason),
        () -> Optional.of(new RequestAccepted()));
  }

  /** Ignores the caller's options, or a refusal would reveal that the case exists. */
  private static RequestAccepted recordRequest(
      RequestContext request, String reference, String reason) {
    handler(new CommandContext(request, CommandOptions.now())).requestAccess(reference, reason);
    return new RequestAccepted();
  }

  /** Executes an access command on a case. Unlike others, it needs no declarations first. */
  public Outcome<AccessResult> execute(
      TenantUser user, String reference, AccessCommand command, CommandOptions options) {
    Outcome<AccessResult> outcome =
        runner.write(
            user,
            command,
            options,
            Optional.of(reference),
            context -> handle(context, reference, command),
            stored -> Optional.of(new AccessResult(stored, hasAccess(user, stored))));
    if (outcome instanceof Outcome.Done && canChangeGuests(command)) {
      new MailService(runner, queries).updateInvitations(user.partnership());
    }
    return outcome;
  }

  private static boolean canChangeGuests(AccessCommand command) {
    return command instanceof AccessCommand.GrantAccess
        || command instanceof AccessCommand.RevokeAccess
        || command instanceof AccessCommand.ApproveAccessDecision
        || command instanceof AccessCommand.DeclareConflict
        || command instanceof AccessCommand.EndConflict;
  }

  private static CommandRunner.Written<AccessResult> handle(
      CommandContext context, String reference, AccessCommand command) {
    RequestContext.OpenedCase opened =
        context.request().open(reference).orElseThrow(() -> RollbackException.notFound("case"));
    AccessCommandHandler.Result result = handler(context).handle(opened, command);
    return new CommandRunner.Written<>(
        new AccessResult(result.row().reference(), result.open()), result.row().reference());
  }

  private static AccessCommandHandler handler(CommandContext context) {
    return new AccessCommandHandler(new CaseCommandHandler(context));
  }

  /**
   * Returns whether the user has access to a case. Nothing is disclosed, so nothing is written to
   * the access log.
   */
  public boolean hasAccess(TenantUser user, String reference) {
    return queries.read(user, request -> request.open(reference).isPresent()).orElse(false);
  }

  /**
   * Returns what a user needs in order to declare their interests, and logs the access. Empty if
   * the user has no access to the case.
   */
  public Optional<Briefing> briefing(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        ReadKind.CASE,
        reference,
        (request, opened) -> {
          CaseVisibilityFilter visibility =
              AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person());
          return Optional.of(
              new Briefing(visibility.namesForDeclaration(), visibility.onlySuppliesInformation()));
        });
  }
}
