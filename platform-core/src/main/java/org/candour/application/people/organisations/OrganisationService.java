package org.candour.application.people.organisations;

import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.EnrolledContact;

/** Commands and queries on a partnership's directory of named organisations. */
public record OrganisationService(CommandRunner runner, QueryRunner queries) {
  /** The prefix of the fields in reasons that concern the contact. */
  public static final String CONTACT = "contact.";

  /**
   * The result of a command.
   *
   * @param contact the contact that it added; empty if none, or if the request was a repeat
   */
  public record Saved(String organisation, Optional<EnrolledContact> contact) {}

  /** Returns the directory. Empty unless the user is in the business unit or is the scrutineer. */
  public Optional<DirectoryView> view(TenantUser user) {
    return queries.find(user, OrganisationService::view);
  }

  private static Optional<DirectoryView> view(RequestContext request) {
    Caller caller = request.caller();
    return DirectoryView.isReadableBy(caller)
        ? Optional.of(
            new DirectoryView(
                caller, request.data().directory(), new AgencyContacts(request).all()))
        : Optional.empty();
  }

  /**
   * Starts an import into the directory. Empty unless the user is in the business unit.
   *
   * @param handOver whether invitation links are returned to pass on, instead of being emailed
   */
  public Optional<TableImport> importer(TenantUser user, boolean handOver) {
    return view(user)
        .filter(DirectoryView::canManage)
        .map(view -> new DirectoryImport(runner, queries, view, handOver));
  }

  public Outcome<Saved> execute(
      TenantUser user, OrganisationCommand command, CommandOptions options) {
    return runner.write(
        user,
        command,
        options,
        Optional.empty(),
        context -> {
          Saved saved = apply(context, command);
          return new CommandRunner.Written<>(saved, saved.organisation());
        },
        organisation -> Optional.of(new Saved(organisation, Optional.empty())));
  }

  private static Saved apply(CommandContext context, OrganisationCommand command) {
    if (command instanceof OrganisationCommand.AddOrganisation add) {
      String id = new OrganisationWriter(context).addUnlessListed(add.details());
      return new Saved(
          id,
          add.contact()
              .map(
                  contact ->
                      new ContactEnroller(context.reloaded(), add.handOver())
                          .enrol(id, contact, CONTACT)));
    }
    if (command instanceof OrganisationCommand.ChangeOrganisation update) {
      requireOrganisation(context, update.organisation());
      new OrganisationWriter(context)
          .change(update.organisation(), update.details(), update.archived());
      return new Saved(update.organisation(), Optional.empty());
    }
    OrganisationCommand.AddContact add = (OrganisationCommand.AddContact) command;
    requireOrganisation(context, add.organisation());
    return new Saved(
        add.organisation(),
        Optional.of(
            new ContactEnroller(context, add.handOver())
                .enrol(add.organisation(), add.contact(), CONTACT)));
  }

  private static void requireOrganisation(CommandContext context, String id) {
    if (!DirectoryView.isManagedBy(context.caller())
        || context.data().directory().find(id).isEmpty()) {
      throw RollbackException.notFound("organisation");
    }
  }
}
