package org.candour.web.people.organisations;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.rule.Plural;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.candour.web.common.imports.ImportFlow;
import org.candour.web.common.imports.ImportPage;
import org.candour.web.people.InvitationLinkPage;

/** Imports organisations and their contacts from a spreadsheet or Word table. */
@Path("p/{partnership}/organisations/import")
public class DirectoryImportController extends AbstractPageController {
  private static final String TITLE = "Import organisations";

  @Inject OrganisationService organisationService;
  @Inject EmailAvailability email;

  /** View model of a finished import. It is not a redirect, because links are shown only once. */
  public record ImportedPage(List<InvitationLinkPage> links, String directory) {}

  @GET
  public Response choose() {
    return flow(requireManager()).start();
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response submit(FormData form) {
    Caller caller = requireManager();
    return flow(caller).submit(form, UploadedFormFile.of(request), result -> saved(caller, result));
  }

  private Response saved(Caller caller, ImportResult result) {
    int rows = result.preview().taken().size();
    return PageResponses.show(
        "organisations/imported.vm",
        OrganisationsController.subpage(caller, TITLE)
            .withBanner(Plural.groupedCount(rows, "row") + " imported."),
        new ImportedPage(
            result.links().stream().map(link -> InvitationLinkPage.of(link, request)).toList(),
            OrganisationsController.url(caller)));
  }

  private ImportFlow flow(Caller caller) {
    String directory = OrganisationsController.url(caller);
    boolean handOver = !email.hasServer();
    return new ImportFlow(
        found(organisationService.importer(caller.user(), handOver)),
        new ImportPage.Wording(
            "",
            TITLE,
            "Use a list that you already have. It needs a column for the name, and can have a town"
                + " or postcode, a team mailbox, a telephone number and a contact. Organisations"
                + " that are already in the directory are not changed.",
            "Up to 1,000 organisations.",
            "",
            "Save organisations",
            directory + "/import",
            directory),
        OrganisationsController.subpage(caller, TITLE));
  }

  private Caller requireManager() {
    return found(organisationService.view(user())).caller();
  }
}
