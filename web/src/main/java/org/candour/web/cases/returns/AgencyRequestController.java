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
import java.util.function.BiFunction;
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
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.rule.Reason;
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

/** Requests returns from agencies, and chases those that are outstanding. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/agencies")
@Controller
@RequestScoped
public class AgencyRequestController extends AbstractController {
  private static final int REFUSED = 422;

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
    if (!view.caller().inBusinessUnit() || view.caller().closed()) {
      return tab.show(view, Optional.empty(), "");
    }
    if (AuditView.auditIn(view).filter(audit -> !audit.missing().isEmpty()).isPresent()) {
      return PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/audit");
    }
    if (query.all("chase").isEmpty()) {
      return showRequest(
          200,
          view,
          new AgencyRequestForm(target, view.assessment().facts(), FormData.empty()),
          List.of());
    }
    Set<String> agencies = target.outstanding();
    agencies.retainAll(query.all("chase"));
    return agencies.isEmpty()
        ? PageResponses.redirectTo(ReturnUrls.tab(view), FlashMessage.NOTHING_TO_CHASE)
        : showChase(200, view, target, agencies, FormData.empty(), List.of());
  }

  /** Requests or chases returns, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData form) {
    CaseView view = open();
    if (!view.caller().inBusinessUnit()) {
      throw new NotFoundException();
    }
    RequestTarget target = target(view, form);
    return form.is("do", "remind") || form.is("do", "add-contact")
        ? chase(view, target, form)
        : request(view, new AgencyRequestForm(target, view.assessment().facts(), form));
  }

  private Response request(CaseView view, AgencyRequestForm form) {
    List<FieldError> errors = form.validate();
    if (!errors.isEmpty()) {
      return showRequest(REFUSED, view, form, errors);
    }
    BiFunction<Integer, List<Reason>, Response> onRefusal =
        (status, reasons) ->
            showRequest(status, view, form, reasons.stream().map(form::toError).toList());
    if (form.target().step().isEmpty()) {
      return OutcomePage.of(
          caseService.execute(
              view.caller().user(),
              reference,
              form.toInvolvement(),
              CommandOptionFields.options(form.form())),
          caseView ->
              PageResponses.redirectTo(
                  CaseHeader.url(view.caller(), reference), FlashMessage.AGENCIES),
          onRefusal);
    }
    return execute(view, form.toCommand(tab.sendsEmail(view.caller())), form.form(), onRefusal);
  }

  private Response chase(CaseView view, RequestTarget target, FormData form) {
    Set<String> agencies = target.outstanding();
    if (!form.is("everybody", "yes")) {
      agencies.retainAll(form.all(AgencyRequestForm.AGENCIES));
    }
    if (agencies.isEmpty()) {
      return PageResponses.redirectTo(ReturnUrls.tab(view), FlashMessage.NOTHING_TO_CHASE);
    }
    boolean mailServer = tab.sendsEmail(view.caller());
    Map<String, NewContact> contacts = AgencyRequestForm.newContacts(agencies, form);
    List<FieldError> incomplete =
        agencies.stream()
            .map(agency -> AgencyRequestForm.newContact(agency, form))
            .flatMap(
                fields ->
                    (form.is("do", "add-contact") && contacts.isEmpty()
                            ? fields.validateRequired()
                            : fields.validate())
                        .stream())
            .toList();
    if (!incomplete.isEmpty()) {
      return showChase(REFUSED, view, target, agencies, form, incomplete);
    }
    if (contacts.isEmpty()
        && respondents(view, agencies).values().stream()
            .allMatch(
                people ->
                    ReturnsPageBuilder.needsContact(people, mailServer)
                        && (!mailServer || people.mailbox().isEmpty()))) {
      return showChase(200, view, target, agencies, form, List.of());
    }
    return execute(
        view,
        new ReturnRequestCommand.ChaseReturns(
            review, target.stepId(), agencies, contacts, mailServer),
        form,
        (status, reasons) ->
            showChase(
                status,
                view,
                target,
                agencies,
                form,
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(
                                reason,
                                AgencyRequestForm.contactControl(
                                        reason.field().orElse(""), agencies, form)
                                    .orElse("")))
                    .toList()));
  }

  /** Answers with the page rather than a redirect, because the receipt is not stored. */
  private Response execute(
      CaseView view,
      ReturnRequestCommand command,
      FormData form,
      BiFunction<Integer, List<Reason>, Response> onRefusal) {
    return OutcomePage.of(
        returnRequestService.execute(
            view.caller().user(), reference, command, CommandOptionFields.options(form)),
        receipt ->
            receipt
                .map(found -> confirm(open(), command, found))
                .orElseGet(
                    () ->
                        PageResponses.redirectTo(
                            ReturnUrls.tab(view), FlashMessage.REQUEST_REPEATED)),
        onRefusal);
  }

  private Response confirm(CaseView view, ReturnRequestCommand command, RequestReceipt receipt) {
    List<InvitationLinkPage> links =
        receipt.links().stream().map(link -> InvitationLinkPage.of(link, request)).toList();
    return tab.show(view, Optional.of(RequestConfirmation.of(receipt, command, view, links)), "");
  }

  private Response showRequest(
      int status, CaseView view, AgencyRequestForm form, List<FieldError> errors) {
    TenantUser user = view.caller().user();
    List<AgencyOption.Group> groups =
        new AgencyOptionsBuilder(
                view,
                form.target(),
                organisationService.view(user).orElseThrow(NotFoundException::new),
                accessService.contacts(user, reference),
                form.form(),
                errors)
            .build();
    return PageResponses.show(
        status,
        "returns/ask.vm",
        CaseHeader.subpage(view, "Request agency returns").failing(!errors.isEmpty()),
        AgencyRequestPage.of(view, form, groups, tab.sendsEmail(view.caller()), errors));
  }

  private Response showChase(
      int status,
      CaseView view,
      RequestTarget target,
      Set<String> agencies,
      FormData form,
      List<FieldError> errors) {
    return PageResponses.show(
        status,
        "returns/chase.vm",
        CaseHeader.subpage(view, "Chase returns").failing(!errors.isEmpty()),
        ChasePage.of(
            view,
            target,
            respondents(view, agencies),
            tab.sendsEmail(view.caller()),
            form,
            errors));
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
    if (!view.reads(review)) {
      throw new NotFoundException();
    }
    return view;
  }
}
