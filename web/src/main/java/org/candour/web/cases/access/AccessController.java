package org.candour.web.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.AccessView;
import org.candour.application.cases.protections.ProtectionService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * The page that manages access to a case. It is for users who answer access requests or record
 * others' conflicts of interest, and for an agency's contact to name who else responds for the
 * agency. The business unit also keeps or lifts the case's protections here.
 */
@Path("p/{partnership}/cases/{reference}/access")
public class AccessController extends AbstractTaskController {
  private static final String FORMS =
      "{what: specialist|give|refuse|end|conflict|conflict-ended|contact|answers|no-longer}";
  private static final String DECISIONS = "protections/{what: keep|lift|allow}";

  @Inject AccessService accessService;
  @Inject ProtectionService protectionService;
  @Inject HomeService homeService;

  @GET
  public Response show() {
    return flow(caller()).show();
  }

  /** Redirects a GET on a form's action URL to the page, provided that the caller may see it. */
  @GET
  @Path(FORMS)
  public Response form(@Context UriInfo uriInfo) {
    Caller caller = caller();
    AccessView view = view(caller);
    return PageResponses.redirectKeepingQuery(
        CaseHeader.url(caller, view.reference()) + "/access", uriInfo);
  }

  /** Handles one submitted form, such as a response to a request or a conflict of interest. */
  @POST
  @Path(FORMS)
  public Response submit(@PathParam("what") String action, FormData data) {
    Caller caller = caller();
    AccessForm form = new AccessForm(action, data);
    FormFlow flow = form.addChecks(flow(caller));
    return thenNextTask(() -> flow.ifValid(data, () -> execute(caller, form, flow)));
  }

  @GET
  @Path(DECISIONS)
  public Response decisionForm(@Context UriInfo uriInfo) {
    return form(uriInfo);
  }

  /** Keeps or lifts a protection, allows one of its phrases, or shows a home that it hides. */
  @POST
  @Path(DECISIONS)
  public Response decide(@PathParam("what") String decision, FormData data) {
    Caller caller = caller();
    require(caller.canReviewProtections());
    Optional<FamilyCommand> showing = ProtectionForm.showingHome(data);
    if (showing.isPresent()) {
      return thenNextTask(() -> showHome(caller, showing.get(), data));
    }
    ProtectionForm form = new ProtectionForm(decision, data);
    return thenNextTask(
        () ->
            form.addChecks(flow(caller))
                .submit(
                    data,
                    options ->
                        protectionService.execute(
                            caller.user(), reference, form.command(), options),
                    reviewed -> confirm(caller, form.confirmation(), reviewed.notes())));
  }

  private Response showHome(Caller caller, FamilyCommand answer, FormData data) {
    return flow(caller)
        .submit(
            data,
            options -> caseService.execute(caller.user(), reference, answer, options),
            changed -> confirm(caller, FlashMessage.HOME_SHOWN, List.of()));
  }

  /** Notes are shown at once, because they are not stored. */
  private Response confirm(Caller caller, FlashMessage message, List<String> notes) {
    if (notes.isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(caller, reference) + "/access", message);
    }
    List<String> sentences = Stream.concat(Stream.of(message.text()), notes.stream()).toList();
    return FormFlow.of(form -> page(caller, form.data(), sentences)).show();
  }

  private Response execute(Caller caller, AccessForm form, FormFlow flow) {
    boolean jointly = view(caller).together().isPresent() && form.isAnswer();
    AccessCommand command = jointly ? form.agreement() : form.command();
    return flow.submit(
        form.formData(),
        options -> accessService.execute(caller.user(), reference, command, options),
        result -> redirect(caller, result, jointly ? FlashMessage.AGREED : form.confirmation()));
  }

  /** A user who has just lost their own access goes to the list of cases. */
  private Response redirect(
      Caller caller, AccessService.AccessResult result, FlashMessage message) {
    return result.open()
        ? PageResponses.redirectTo(CaseHeader.url(caller, reference) + "/access", message)
        : PageResponses.redirectTo(
            AccessRequestController.caseListUrl(caller), FlashMessage.CONFLICT);
  }

  private FormFlow flow(Caller caller) {
    return FormFlow.of(form -> page(caller, form.data(), List.of()));
  }

  private FormPage page(Caller caller, FormData sent, List<String> notes) {
    AccessView view = view(caller);
    Optional<BusinessUnitContact> contact =
        caller.canManageAccounts()
            ? Optional.empty()
            : homeService.contact(caller.user(), reference);
    Optional<ProtectionsSection> protections =
        protectionService
            .view(caller.user(), reference)
            .map(all -> ProtectionsSection.of(all, caller, sent, notes));
    return new FormPage(
        "access/access.vm",
        CaseHeader.subpage(caller, view.reference(), view.title(), "Who can see this case"),
        AccessPage.of(view, CaseHeader.url(caller, view.reference()), contact, protections));
  }

  private AccessView view(Caller caller) {
    return found(accessService.view(caller.user(), reference));
  }
}
