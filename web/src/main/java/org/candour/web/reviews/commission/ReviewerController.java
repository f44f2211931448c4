package org.candour.web.reviews.commission;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reviews.commission.CommissionService;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.InvitationLinkPage;
import org.jspecify.annotations.Nullable;

/**
 * The reviewer tab of a case and its forms. Those who commission the review see candidates and
 * costs; the reviewer sees their workspace.
 */
@Path("p/{partnership}/cases/{reference}/reviewer")
@Controller
@RequestScoped
public class ReviewerController extends AbstractController {
  @Inject CommissionService commissionService;
  @Inject DocumentService documentService;
  @Inject EmailAvailability email;
  @Inject HttpServletRequest request;

  /** The form to show or submit; empty for the tab itself. */
  @QueryParam("form")
  @DefaultValue("")
  String form = "";

  @QueryParam("review")
  @DefaultValue("")
  String review = "";

  @QueryParam("entry")
  @DefaultValue("")
  String entry = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    CommissionView view = open();
    CaseView caseView = view.caseView();
    if (!caseView.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(caseView.caller(), caseView, null);
    }
    if (view.reviews().isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(caseView.caller(), caseView.reference()));
    }
    return CommissionForm.of(view, form, review, entry, FormData.empty())
        .map(shown -> showForm(200, shown, List.of()))
        .orElseGet(() -> tab(view, List.of(), FlashMessage.textFor(done)));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData fields) {
    CommissionView view = open();
    return CommissionForm.of(view, form, review, entry, fields)
        .map(this::submit)
        .orElseGet(
            () ->
                PageResponses.redirectTo(
                    ReviewerPage.url(view.caseView()), FlashMessage.FORM_UNAVAILABLE));
  }

  private Response submit(CommissionForm sent) {
    List<FieldError> errors = sent.validate();
    if (!errors.isEmpty()) {
      return showForm(422, sent, errors);
    }
    Caller caller = sent.view().caller();
    return OutcomePage.of(
        commissionService.execute(
            caller.user(),
            reference,
            sent.command(!email.isEnabled(caller)),
            CommandOptionFields.options(sent.data())),
        after ->
            after
                .link()
                .map(
                    link ->
                        tab(
                            after,
                            List.of(InvitationLinkPage.of(link, request)),
                            "The reviewer has been appointed."))
                .orElseGet(
                    () ->
                        PageResponses.redirectTo(
                            ReviewerPage.url(sent.view()), sent.kind().done())),
        (status, reasons) -> showForm(status, sent, reasons.stream().map(sent::errorFor).toList()));
  }

  private CommissionView open() {
    return commissionService.view(user(), reference).orElseThrow(NotFoundException::new);
  }

  private Response tab(CommissionView view, List<InvitationLinkPage> links, String banner) {
    boolean isReviewer = view.reviews().stream().anyMatch(CommissionView.OfReview::ownReview);
    List<DocumentView> documents =
        isReviewer
            ? documentService
                .view(view.caseView().caller().user(), reference)
                .map(DocumentsView::documents)
                .orElse(List.of())
            : List.of();
    ReviewerPage page = ReviewerPage.of(view, documents, links);
    return PageResponses.show(
        "commission/reviewer.vm",
        CaseHeader.subpage(view.caseView(), page.heading()).withBanner(banner),
        page);
  }

  private Response showForm(int status, CommissionForm shown, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "commission/form.vm",
        CaseHeader.subpage(shown.view(), shown.kind().heading()).failing(!errors.isEmpty()),
        CommissionFormPage.of(shown, errors));
  }
}
