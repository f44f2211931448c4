package org.candour.web.reviews.documents;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.application.work.home.HomeService;
import org.candour.domain.journal.CommentEvent;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.reviews.comments.CommentForms;

/** The page of one document, on which a draft is circulated, commented on and answered. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/documents/{document}")
public class DocumentController extends AbstractTaskController {
  private static final Control<List<String>> BODIES =
      Control.checkboxes("bodies").required("Select who should comment");
  private static final Control<LocalDate> CLOSES =
      Control.date("closes", "The last day for comments")
          .required("Enter the last day for comments");
  private static final Control<String> MESSAGE = Control.text("message");

  @Inject DocumentService documentService;
  @Inject HomeService homeService;

  @PathParam("document")
  String document = "";

  @GET
  public Response page() {
    DocumentsView documents = open();
    return flow(documents)
        .show(
            documents.find(review, document).map(FactCheckForm::initial).orElse(FormData.empty()));
  }

  /** Sends a draft, answers or comments, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    FormFlow flow = flow(open()).reloading(() -> flow(open()));
    return switch (data.text("do")) {
      case "circulate" -> circulate(flow, data);
      case FactCheckForm.PROPOSE, FactCheckForm.SEND, FactCheckForm.DECLINE ->
          factCheck(flow, data);
      // Someone who has made one comment may have more.
      case "answer", "nothing" -> thenNextTask(() -> reply(flow, data));
      default -> reply(flow, data);
    };
  }

  private Response reply(FormFlow flow, FormData data) {
    return new CommentForms<>(review, document, this::execute, this::redirect).submit(flow, data);
  }

  private Response circulate(FormFlow flow, FormData data) {
    Supplier<CommentCommand> command =
        () ->
            new CommentCommand.CirculateDraft(
                review,
                document,
                numberOrZero(data.text("version")),
                BODIES.get(data),
                CLOSES.get(data),
                MESSAGE.find(data).orElse(""));
    return thenNextTask(
        () ->
            flow.controls(BODIES, CLOSES)
                .refusalAt(CommentEvent.DraftCirculated.MESSAGE, MESSAGE.name())
                .submit(
                    data,
                    options -> execute(command.get(), options),
                    after -> redirect(after, FlashMessage.DRAFT_CIRCULATED)));
  }

  private Response factCheck(FormFlow flow, FormData data) {
    int version = numberOrZero(data.text("version"));
    return thenNextTask(
        () ->
            FactCheckForm.declare(flow, data)
                .submit(
                    data,
                    options ->
                        execute(FactCheckForm.command(data, review, document, version), options),
                    after -> redirect(after, FactCheckForm.confirmation(data))));
  }

  private Outcome<DocumentsView> execute(CommentCommand command, CommandOptions options) {
    return documentService.execute(user(), reference, command, options);
  }

  private Response redirect(DocumentsView documents, FlashMessage message) {
    return PageResponses.redirectTo(url(documents.caseView().caller()), message);
  }

  private FormFlow flow(DocumentsView documents) {
    return FormFlow.of(form -> documentPage(documents, form));
  }

  private FormPage documentPage(DocumentsView documents, FormView form) {
    CaseView view = documents.caseView();
    if (!view.toDeclare().isEmpty()) {
      throw PageResponses.redirection(
          DeclarationLinks.url(view.caller(), reference, url(view.caller())));
    }
    DocumentView shown = found(documents.find(review, document));
    List<String> missing = documentService.missingSections(documents, shown).orElse(List.of());
    DocumentPage page =
        DocumentPage.of(
            documents,
            shown,
            missing,
            documentService.namesFound(documents, shown).orElse(List.of()),
            documentService.hiddenContent(documents, shown),
            form.value("version"),
            () -> homeService.contact(user(), reference));
    return new FormPage("documents/document.vm", CaseHeader.subpage(view, page.name()), page);
  }

  private String url(Caller caller) {
    return ReviewUrls.document(CaseHeader.url(caller, reference), review, document);
  }

  private DocumentsView open() {
    return found(documentService.view(user(), reference));
  }
}
