package org.candour.web.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.returns.ReturnLocator;
import org.candour.application.returns.ReturnView;
import org.candour.domain.time.LondonTime;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.form.FieldError;
import org.candour.web.sheet.ParsedChronology;
import org.candour.web.sheet.SpreadsheetReader;
import org.candour.web.sheet.UnreadableSpreadsheetException;

/**
 * Imports a chronology from a spreadsheet. The parsed entries are previewed, and saved only once
 * the user confirms.
 */
@Path(
    "p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology/sheet")
@Controller
@RequestScoped
public class ChronologyImportController {
  private static final int MAX_FILE_BYTES = 8 * 1024 * 1024;
  private static final String FILE = "file";

  @Inject Casework casework;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @PathParam("agency")
  String agency = "";

  @GET
  public Response choose(@Context SecurityContext security) {
    ReturnView view = open(security);
    return DraftChronology.of(view)
        .filter(draftChronology -> view.sent().isEmpty())
        .map(
            draftChronology ->
                show(200, ChronologyImportPage.uploadForm(draftChronology, List.of())))
        .orElseGet(() -> PageResponses.redirectTo(ReturnPage.url(view)));
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(MAX_FILE_BYTES)
  @Heavy
  public Response read(
      MultivaluedMap<String, String> form,
      @Context HttpServletRequest http,
      @Context SecurityContext security) {
    ReturnView view = open(security);
    Optional<DraftChronology> asked = DraftChronology.of(view);
    if (asked.isEmpty()) {
      return PageResponses.redirectTo(ReturnPage.url(view));
    }
    DraftChronology draftChronology = asked.get();
    Optional<UploadedFormFile> file = UploadedFormFile.of(http);
    if (file.isEmpty()) {
      return refused(draftChronology, "Select a file");
    }
    if (file.get().tooLarge()) {
      return refused(
          draftChronology,
          "The file must be 8 MB or smaller. Copy only the entries into the template, without pictures, and upload that");
    }
    try {
      ParsedChronology read =
          ParsedChronology.of(
              SpreadsheetReader.read(file.get().content()),
              draftChronology.field(),
              LondonTime.dayOf(casework.now()));
      return show(
          read.errors().isEmpty() ? 200 : 422,
          ChronologyImportPage.of(draftChronology, file.get().name(), read));
    } catch (UnreadableSpreadsheetException none) {
      return refused(draftChronology, none.says());
    }
  }

  private Response refused(DraftChronology draftChronology, String says) {
    return show(
        422,
        ChronologyImportPage.uploadForm(draftChronology, List.of(FieldError.input(FILE, says))));
  }

  private ReturnView open(SecurityContext security) {
    return casework
        .returns()
        .view(
            PageCallerResolver.tenantUser(partnership, security),
            new ReturnLocator(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(int status, ChronologyImportPage page) {
    return pages.show(
        status,
        "returns/sheet.vm",
        CaseHeader.subpage(page.view().inCase(), "Import a chronology").failing(status != 200),
        page);
  }
}
