package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.imports.ImportSource;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.candour.web.common.imports.ImportFlow;
import org.candour.web.common.imports.ImportPage;

/** Imports a chronology from a spreadsheet or Word table. */
@Path(
    "p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology/sheet")
public class ChronologyImportController extends AbstractPageController {
  private static final String TITLE = "Import a chronology";

  @Inject ReturnService returnService;

  @GET
  public Response choose() {
    ReturnView view = open();
    return flow(view)
        .filter(flow -> view.sent().isEmpty())
        .map(ImportFlow::start)
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view)));
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response read(FormData form) {
    ReturnView view = open();
    return flow(view)
        .map(
            flow ->
                flow.submit(
                    form,
                    UploadedFormFile.of(request),
                    saved ->
                        PageResponses.redirectTo(flow.wording().back(), FlashMessage.CHRONOLOGY)))
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view)));
  }

  private Optional<ImportFlow> flow(ReturnView view) {
    String chronology = ReturnPage.url(view) + ChronologyPage.PATH;
    ImportPage.Wording wording =
        new ImportPage.Wording(
            CaseHeader.name(view.inCase()),
            TITLE,
            "Use your own file, with a column for the date and one for what happened. Or start from"
                + " our spreadsheet, which has any entries that you have already made.",
            "Up to 5,000 entries. Dates can be written as 14/1/2026, 12 to 14 Jan 2026 or c. March 2025.",
            chronology + "/workbook",
            "Save entries",
            chronology + "/sheet",
            chronology);
    return returnService
        .chronologyImporter(user(), view)
        .map(
            importer ->
                new ImportFlow(importer, wording, CaseHeader.subpage(view.inCase(), TITLE)));
  }

  private ReturnView open() {
    return found(returnService.view(user(), new ReturnLocator(reference, review, step, agency)));
  }
}
