package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.UnheldCaseWork;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.WaitingWorkNotifier;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Reason;
import org.candour.engine.AccessEngine;
import org.candour.engine.tasks.UnheldWork;

/** Finds the work in a case that no one can do, and adds the contact that an agency lacks. */
public record CaseContactService(CommandRunner runner, QueryRunner queries) {
  /** Returns the unheld work of one action, bulletin or event. Empty outside the business unit. */
  public List<UnheldWork> unheld(TenantUser user, String reference, String id) {
    return queries
        .find(user, request -> request.open(reference).map(opened -> unheld(request, opened)))
        .orElse(List.of())
        .stream()
        .flatMap(work -> work.about(id).stream())
        .toList();
  }

  private static List<UnheldWork> unheld(RequestContext request, RequestContext.OpenedCase opened) {
    return opened.undeclared().isEmpty()
        ? UnheldCaseWork.of(
            request,
            opened.caseFile(),
            opened.assessment(),
            request.load(opened.row()).derived().tasks())
        : List.of();
  }

  /**
   * Adds a contact to an agency or organisation. The result is empty if the request is a repeat.
   *
   * @param forTasks whether they are to take its unheld tasks, if it has any, and so open the case.
   *     An action or a briefing never gives access
   */
  public Outcome<Optional<EnrolledContact>> add(
      TenantUser user,
      String reference,
      OrganisationCommand.AddContact command,
      boolean forTasks,
      CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> Optional.of(add(context, opened, command, forTasks)),
        () -> Optional.of(Optional.empty()));
  }

  private static EnrolledContact add(
      CommandContext context,
      RequestContext.OpenedCase opened,
      OrganisationCommand.AddContact command,
      boolean forTasks) {
    String agency = command.organisation();
    if (!context.caller().canManageCases()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can add a contact."));
    }
    if (!context.caller().framework().agencies().containsKey(agency)) {
      throw RollbackException.refused(Reason.input("organisation", "Select an organisation."));
    }
    boolean needsAccess =
        forTasks
            && unheld(context.request(), opened).stream()
                .anyMatch(
                    work ->
                        work.owner().agency().equals(Optional.of(agency)) && work.needsAccess());
    EnrolledContact contact =
        new ContactEnroller(context.forFollowUp(), command.handOver())
            .enrol(agency, command.contact(), OrganisationService.CONTACT);
    if (needsAccess) {
      name(context.forFollowUp().reloaded(), opened.row().reference(), contact);
    }
    return contact;
  }

  private static void name(CommandContext context, String reference, EnrolledContact contact) {
    if (context.authority().partnershipWidePost(contact.person()).isPresent()) {
      throw RollbackException.refused(
          Reason.integrity(
              OrganisationService.CONTACT + "address",
              "Enter someone else. The business unit and the scrutineer cannot answer for an agency."));
    }
    RequestContext.OpenedCase opened = context.openCase(reference);
    if (!AccessEngine.access(opened.caseFile())
        .representativesOf(contact.agency())
        .contact()
        .equals(Optional.of(contact.person()))) {
      new CaseCommandHandler(context)
          .append(
              opened,
              new AccessEvent.RepresentativeAdded(contact.agency(), contact.person(), true));
    }
    if (!contact.invited()) {
      new WaitingWorkNotifier(MailEnqueuer.of(context.request()))
          .enqueue(
              contact.person(),
              Set.of(new Owner.OfAgency(contact.agency(), "").code()),
              owed -> owed.caseId().equals(opened.row().id()));
    }
  }
}
