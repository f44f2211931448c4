package org.candour.application.people.organisations;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ImportOrganisations;
import org.candour.application.common.command.ImportOrganisations.Item;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportService;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.people.ContactEnroller;
import org.candour.document.read.table.TableFile;
import org.candour.domain.time.LondonTime;

/** Imports organisations and their contacts into the directory, in one transaction. */
record DirectoryImport(
    CommandRunner runner, QueryRunner queries, DirectoryView directory, boolean handOver)
    implements TableImport {
  @Override
  public TenantUser user() {
    return directory.caller().user();
  }

  @Override
  public ImportPreview<Item> preview(TableFile file, ImportChoices choices) {
    return imports()
        .preview(file, new DirectoryTarget(directory, LondonTime.dayOf(queries.now())), choices);
  }

  @Override
  public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
    ImportPreview<Item> preview = preview(file, choices);
    if (!preview.canSave()) {
      return new Outcome.Done<>(ImportResult.unsaved(preview));
    }
    ImportOrganisations command = new ImportOrganisations(preview.parsedRows(), handOver);
    Outcome<ImportResult> outcome =
        runner.onPartnership(
            user(),
            "",
            command,
            CommandOptions.now(),
            context -> new ImportResult(preview, true, add(context, command)),
            () -> Optional.of(ImportResult.unsaved(preview)));
    if (outcome instanceof Outcome.Done<ImportResult>) {
      imports().remember(preview);
    }
    return outcome;
  }

  private static List<IssuedInvitationLink> add(
      CommandContext context, ImportOrganisations command) {
    if (!DirectoryView.isManagedBy(context.caller())) {
      throw RollbackException.notFound("organisation");
    }
    List<String> ids =
        new OrganisationWriter(context)
            .addMissing(command.items().stream().map(Item::details).toList());
    ContactEnroller enroller = new ContactEnroller(context.reloaded(), command.handOver());
    List<IssuedInvitationLink> links = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      String id = ids.get(i);
      command
          .items()
          .get(i)
          .contact()
          .flatMap(contact -> enroller.enrol(id, contact, OrganisationService.CONTACT).link())
          .ifPresent(links::add);
    }
    return links;
  }

  private ImportService imports() {
    return new ImportService(queries, directory.caller().user(), "directory");
  }
}
