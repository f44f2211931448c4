package org.candour.web.cases.returns;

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
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.returns.RequestReceipt;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.InvitationLinkPage;

/** Requests returns from agencies, and chases those that are outstanding. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/agencies")
@Controller
@RequestScoped
public class AgencyRequestController extends AbstractController {

  @Inject CaseService caseService;
  @Inject ReturnRequestService returnRequestService;
  @Inject OrganisationService organisationService;
  @Inject AccessService accessService;
  @Inject ReturnsTab tab;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @PathParam("review")
  String review = "";

  /**
   * Shows the request form, or with {@code chase} the form for chasing those agencies. Readers
   * outside the business unit see the returns instead.
   */
  @GET
  public Response form(@Context UriInfo uri) {
    CaseView view = open();
    FormData query = new FormData(uri.getQueryParameters());
    RequestTarget target = target(view, query);
    if (!view.caller().canChangeCases()) {
      return tab.show(view, Optional.empty(), "");
    }
    if (AuditView.auditIn(view).filter(audit -> !audit.missing().isEmpty()).isPresent()) {
      return PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/audit");
    }
    if (query.all("chase").isEmpty()) {
      return requestFlow(
              view, new AgencyRequestForm(target, view.assessment().facts(), FormData.empty()))
          .show();
    }
    Set<String> agencies = target.outstanding();
    agencies.retainAll(query.all("chase"));
    return agencies.isEmpty()
        ? PageResponses.redirectTo(ReturnUrls.tab(view), FlashMessage.NOTHING_TO_CHASE)
        : chaseFlow(view, target, agencies).show();
  }

  /** Requests or chases returns, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData form) {
    CaseView view = open();
    require(view.caller().canManageCases());
    RequestTarget target = target(view, form);
    return form.is("do", "remind") || form.is("do", "add-contact")
        ? chase(view, target, form)
        : request(view, new AgencyRequestForm(target, view.assessment().facts(), form));
  }

  private Response request(CaseView view, AgencyRequestForm form) {
    FormFlow flow = requestFlow(view, form);
    if (form.target().step().isEmpty()) {
      return flow.submit(
          form.data(),
          options ->
              caseService.execute(view.caller().user(), reference, form.toInvolvement(), options),
          CaseHeader.url(view.caller(), reference),
          FlashMessage.AGENCIES);
    }
    return execute(view, flow, form.data(), () -> form.toCommand(tab.sendsEmail(view.caller())));
  }

  private Response chase(CaseView view, RequestTarget target, FormData data) {
    Set<String> agencies = target.outstanding();
    if (!data.is("everybody", "yes")) {
      agencies.retainAll(data.all(AgencyRequestForm.AGENCIES));
    }
    if (agencies.isEmpty()) {
      return PageResponses.redirectTo(ReturnUrls.tab(view), FlashMessage.NOTHING_TO_CHASE);
    }
    boolean mailServer = tab.sendsEmail(view.caller());
    Map<String, NewContact> contacts = AgencyRequestForm.newContacts(agencies, data);
    FormFlow flow =
        chaseFlow(view, target, agencies)
            .refusals(
                reasons ->
                    reasons.stream().map(reason -> atContact(reason, agencies, data)).toList());
    if (contacts.isEmpty()
        && respondents(view, agencies).values().stream()
            .noneMatch(people -> isReachable(people, mailServer))) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    return execute(
        view,
        flow,
        data,
        () ->
            new ReturnRequestCommand.ChaseReturns(
                review, target.stepId(), agencies, contacts, mailServer));
  }

  private static boolean isReachable(Respondents people, boolean mailServer) {
    return !ReturnsPageBuilder.needsContact(people, mailServer)
        || (mailServer && people.mailbox().isPresent());
  }

  private static List<FieldError> checkContacts(Set<String> agencies, FormData data) {
    boolean required =
        data.is("do", "add-contact") && AgencyRequestForm.newContacts(agencies, data).isEmpty();
    return agencies.stream()
        .map(agency -> AgencyRequestForm.newContact(agency, data))
        .map(contact -> required ? contact.validateRequired() : contact.validate())
        .flatMap(List::stream)
        .toList();
  }

  private static FieldError atContact(Reason reason, Set<String> agencies, FormData data) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason, AgencyRequestForm.contactControl(field, agencies, data).orElse(""));
  }

  private Response execute(
      CaseView view, FormFlow flow, FormData data, Supplier<ReturnRequestCommand> command) {
    return flow.submit(
        data,
        options ->
            returnRequestService.execute(view.caller().user(), reference, command.get(), options),
        receipt ->
            receipt.isPresent()
                ? confirm(open(), command.get(), receipt.get())
                : PageResponses.redirectTo(ReturnUrls.tab(view), FlashMessage.REQUEST_REPEATED));
  }

  /** Answers with the page rather than a redirect, because the receipt is not stored. */
  private Response confirm(CaseView view, ReturnRequestCommand command, RequestReceipt receipt) {
    List<InvitationLinkPage> links =
        receipt.links().stream().map(link -> InvitationLinkPage.of(link, request)).toList();
    return tab.show(view, Optional.of(RequestConfirmation.of(receipt, command, view, links)), "");
  }

  private FormFlow requestFlow(CaseView view, AgencyRequestForm form) {
    return form.addChecks(FormFlow.of(shown -> requestPage(view, form, shown.errors())));
  }

  private FormPage requestPage(CaseView view, AgencyRequestForm form, List<FieldError> errors) {
    TenantUser user = view.caller().user();
    DirectoryView directory = organisationService.view(user).orElseThrow(NotFoundException::new);
    List<AgencyOption.Group> groups =
        new AgencyOptionsBuilder(
                view,
                form.target(),
                directory,
                accessService.contacts(user, reference),
                form.data())
            .build();
    return new FormPage(
        "returns/ask.vm",
        CaseHeader.subpage(view, "Request agency returns"),
        AgencyRequestPage.of(view, form, groups, tab.sendsEmail(view.caller()), errors));
  }

  private FormFlow chaseFlow(CaseView view, RequestTarget target, Set<String> agencies) {
    return FormFlow.of(form -> chasePage(view, target, agencies, form.data()))
        .check(data -> checkContacts(agencies, data));
  }

  private FormPage chasePage(
      CaseView view, RequestTarget target, Set<String> agencies, FormData data) {
    return new FormPage(
        "returns/chase.vm",
        CaseHeader.subpage(view, "Chase returns"),
        ChasePage.of(
            view, target, respondents(view, agencies), tab.sendsEmail(view.caller()), data));
  }

  private Map<String, Respondents> respondents(CaseView view, Set<String> agencies) {
    Map<String, Respondents> all =
        returnRequestService.respondents(view.caller().user(), reference);
    return agencies.stream()
        .collect(
            Collectors.toMap(
                agency -> agency, agency -> all.getOrDefault(agency, Respondents.NONE)));
  }

  private RequestTarget target(CaseView view, FormData form) {
    return RequestTarget.of(
        view.assessment().review(review).orElseThrow(NotFoundException::new), form.text("step"));
  }

  private CaseView open() {
    CaseView view = openCase();
    require(view.reads(review));
    return view;
  }
}
