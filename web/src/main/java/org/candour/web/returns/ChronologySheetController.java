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
import org.candour.casework.Casework;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.edge.AtMost;
import org.candour.edge.Heavy;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.sheet.ReadChronology;
import org.candour.web.sheet.SheetFile;
import org.candour.web.sheet.UnreadableList;
import org.candour.web.upload.ChosenFile;
import org.candour.web.upload.TakesFile;

/**
 * Imports a chronology from a spreadsheet. The parsed entries are previewed, and saved only once
 * the user confirms.
 */
@Path(
    "p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return/{agency}/chronology/sheet")
@Controller
@RequestScoped
public class ChronologySheetController {
  private static final int LARGEST = 8 * 1024 * 1024;
  private static final String FILE = "file";

  @Inject Casework casework;
  @Inject Pages pages;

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
    return ChronologyRows.of(view)
        .filter(its -> view.sent().isEmpty())
        .map(its -> show(200, ChronologySheetPage.choosing(its, List.of())))
        .orElseGet(() -> Pages.goTo(ReturnPage.address(view)));
  }

  @POST
  @TakesFile
  @AtMost(LARGEST)
  @Heavy
  public Response read(
      MultivaluedMap<String, String> form,
      @Context HttpServletRequest http,
      @Context SecurityContext security) {
    ReturnView view = open(security);
    Optional<ChronologyRows> asked = ChronologyRows.of(view);
    if (asked.isEmpty()) {
      return Pages.goTo(ReturnPage.address(view));
    }
    ChronologyRows its = asked.get();
    Optional<ChosenFile> file = ChosenFile.of(http);
    if (file.isEmpty()) {
      return refused(its, "Choose a file");
    }
    if (file.get().tooLarge()) {
      return refused(
          its,
          "This file is larger than 8 MB. Copy the entries alone into the template, without"
              + " pictures, and choose that");
    }
    try {
      ReadChronology read =
          ReadChronology.of(
              SheetFile.read(file.get().content()), its.field(), Civil.dayOf(casework.now()));
      return show(
          read.wrong().isEmpty() ? 200 : 422, ChronologySheetPage.of(its, file.get().name(), read));
    } catch (UnreadableList none) {
      return refused(its, none.says());
    }
  }

  private Response refused(ChronologyRows its, String says) {
    return show(422, ChronologySheetPage.choosing(its, List.of(FieldError.input(FILE, says))));
  }

  private ReturnView open(SecurityContext security) {
    return casework
        .returns()
        .view(PageCallers.who(partnership, security), new ReturnAt(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(int status, ChronologySheetPage page) {
    return pages.show(
        status,
        "returns/sheet.vm",
        CaseHead.below(page.view().inCase(), "A chronology from a spreadsheet")
            .failing(status != 200),
        page);
  }
}
