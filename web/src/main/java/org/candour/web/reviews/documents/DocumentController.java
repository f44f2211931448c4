package org.candour.web.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.domain.journal.EntryBasis;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page of one document, on which a draft is circulated, commented on and answered. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/documents/{document}")
@Controller
@RequestScoped
public class DocumentController extends AbstractController {
  @Inject DocumentService documentService;

  @PathParam("review")
  String review = "";

  @PathParam("document")
  String document = "";

  @GET
  public Response page(@QueryParam("done") @Nullable String done) {
    return show(200, open(), FormData.empty(), List.of(), done);
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    DocumentsView all = open();
    CommentForm form = new CommentForm(review, document, data);
    if (!form.errors().isEmpty()) {
      return show(422, all, data, form.errors(), null);
    }
    Caller caller = all.caseView().caller();
    CommandOptions options =
        new CommandOptions(
                EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), data.key())
            .confirmingMatches(data.matchReason());
    return OutcomePage.of(
        documentService.execute(caller.user(), reference, form.command(), options),
        done ->
            PageResponses.redirectTo(
                DocumentUrls.page(caller, reference, review, document), form.confirmation()),
        (status, reasons) ->
            show(status, open(), data, reasons.stream().map(form::error).toList(), null));
  }

  private DocumentsView open() {
    return documentService.view(user(), reference).orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      DocumentsView all,
      FormData data,
      List<FieldError> errors,
      @Nullable String done) {
    CaseView view = all.caseView();
    if (!view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(
          DeclarationLinks.url(
              view.caller(),
              reference,
              DocumentUrls.page(view.caller(), reference, review, document)));
    }
    DocumentView shown = all.find(review, document).orElseThrow(NotFoundException::new);
    List<String> missing = documentService.missingSections(all, shown).orElse(List.of());
    DocumentPage page = DocumentPage.of(all, shown, missing, data, errors);
    return PageResponses.show(
        status,
        "documents/document.vm",
        CaseHeader.subpage(view, page.name())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        page);
  }
}
