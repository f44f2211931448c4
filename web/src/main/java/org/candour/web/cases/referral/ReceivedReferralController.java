package org.candour.web.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Shows one public referral. The business unit decides on it here, and later holds or erases one
 * that it declined.
 */
@Path("p/{partnership}/referrals/{referral}")
public class ReceivedReferralController extends AbstractPageController {
  private static final Control<String> ACTION =
      Control.choice(
          "do",
          List.of(
              "accept",
              LedElsewhereForm.ACTION,
              "add",
              "decline",
              "hold",
              "lift",
              "erase",
              "conflict",
              "end-conflict"),
          "Select what to do with this referral");
  private static final Control<String> AGENCY = Control.text("agency").map(ReferrerForm::agencyOf);
  private static final Control<String> TYPE =
      Control.text(AcceptanceQuestions.TYPE, "The type of review", 200);
  private static final Control<String> CASE =
      Control.text("case", "The case reference", 80)
          .required("Enter the case reference")
          .onlyIf(data -> data.is("do", "add"));
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter the reason")
          .onlyIf(
              data ->
                  Set.of("decline", "hold", "lift", "erase").contains(data.text("do"))
                      && !isWaitingHold(data));

  /** A waiting referral's page also asks for the reason for declining. */
  private static final Control<String> HOLD_REASON =
      Control.narrative("hold-reason", "The reason")
          .required("Enter the reason")
          .onlyIf(ReceivedReferralController::isWaitingHold);

  private static final Control<String> PERSON =
      Control.text("person", "The person", 80)
          .required("Select who has the conflict of interest")
          .onlyIf(data -> data.is("do", "conflict") || data.is("do", "end-conflict"));
  private static final Control<Boolean> CONFIRM =
      Control.checkbox("confirm")
          .required("Confirm that you understand that erasing cannot be undone")
          .onlyIf(data -> data.is("do", "erase"));

  @Inject ReferralInboxService inbox;
  @Inject ListService listService;
  @Inject EmailAvailability email;

  @PathParam("referral")
  String referral = "";

  @GET
  public Response show() {
    PublicReferralView view = open();
    String agency =
        view.sent()
            .map(sent -> sent.referral().agency())
            .filter(id -> !id.isEmpty())
            .orElse(ReferrerForm.UNLISTED.id());
    return FormFlow.of(form -> page(view))
        .show(
            FormData.empty()
                .with(AGENCY.name(), agency)
                .with(TYPE.name(), view.item().row().type()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData data) {
    if (data.is("do", "add") && data.is("next", "people")) {
      PublicReferralView view = open();
      return AddReferralController.start(
          FormFlow.of(form -> page(view)).controls(CASE),
          data,
          referral,
          () -> caseService.view(user(), CASE.get(data)));
    }
    FormFlow flow = FormFlow.of(form -> page(open()));
    if (data.is("do", "accept")) {
      flow = new AcceptanceQuestions(open(), data).addTo(flow);
    }
    return flow.controls(
            ACTION,
            AGENCY,
            TYPE,
            CASE,
            REASON,
            HOLD_REASON,
            PERSON,
            CONFIRM,
            CommandOptionFields.OVERRIDE_REASON)
        .check(
            sent ->
                sent.is("do", LedElsewhereForm.ACTION)
                    ? LedElsewhereForm.answers(open(), sent).errors()
                    : List.of())
        .submit(
            data,
            options -> inbox.execute(user(), command(data), options),
            view -> confirmation(view, ACTION.get(data)));
  }

  private PublicReferralCommand.OnReferral command(FormData data) {
    return switch (ACTION.get(data)) {
      case "accept" ->
          new PublicReferralCommand.AcceptReferral(
              referral,
              AGENCY.find(data),
              TYPE.find(data),
              new AcceptanceQuestions(open(), data).answers().values());
      case LedElsewhereForm.ACTION ->
          new PublicReferralCommand.AcceptAsLedElsewhere(
              referral, data.text("type"), LedElsewhereForm.answers(open(), data).values());
      case "add" -> new PublicReferralCommand.AddReferral(referral, CASE.get(data));
      case "decline" -> new PublicReferralCommand.DeclineReferral(referral, REASON.get(data));
      case "erase" -> new PublicReferralCommand.EraseReferral(referral, REASON.get(data));
      case "conflict", "end-conflict" ->
          new PublicReferralCommand.RecordReferralConflict(
              referral, found(PersonId.of(PERSON.get(data))), data.is("do", "conflict"));
      default ->
          new PublicReferralCommand.HoldReferral(
              referral,
              data.is("do", "hold"),
              (isWaitingHold(data) ? HOLD_REASON : REASON).get(data));
    };
  }

  private Response confirmation(PublicReferralView view, String action) {
    String here = ReferralUrls.referral(view.caller(), referral);
    return switch (action) {
      case "accept", LedElsewhereForm.ACTION ->
          view.caseReference()
              .flatMap(opened -> caseService.view(user(), opened))
              .map(opened -> ReferralForm.confirmation(opened, FlashMessage.REFERRAL_ACCEPTED))
              .orElseGet(() -> PageResponses.redirectTo(here, FlashMessage.REFERRAL_ACCEPTED));
      case "add" ->
          PageResponses.redirectTo(
              view.caseReference().map(added -> CaseHeader.url(view.caller(), added)).orElse(here),
              FlashMessage.REFERRAL_ADDED);
      case "decline" -> PageResponses.redirectTo(here, FlashMessage.REFERRAL_DECLINED);
      case "erase" -> PageResponses.redirectTo(here, FlashMessage.REFERRAL_ERASED);
      default ->
          view.sent().isPresent()
              ? PageResponses.redirectTo(here, FlashMessage.RECORDED)
              : PageResponses.redirectTo(
                  ReferralUrls.inbox(view.caller()), FlashMessage.REFERRAL_CONFLICT);
    };
  }

  private static boolean isWaitingHold(FormData data) {
    return data.is("waiting", "yes") && (data.is("do", "hold") || data.is("do", "lift"));
  }

  private PublicReferralView open() {
    return found(inbox.view(user(), referral));
  }

  private FormPage page(PublicReferralView view) {
    Caller caller = view.caller();
    Page layout =
        Page.of(caller, MenuSection.CASES, "Referral " + referral)
            .withBreadcrumbs(Link.to(ReferralInboxPage.TITLE, ReferralUrls.inbox(caller)));
    return new FormPage(
        "cases/referral/received.vm",
        layout,
        new ReceivedReferralPage(
            view, earlierCases(view), email.isEnabled(caller) && !view.unreached()));
  }

  private List<Link> earlierCases(PublicReferralView view) {
    if (!view.canDecide()) {
      return List.of();
    }
    SentReferral sent = view.sent().orElseThrow();
    return listService.referredBefore(user(), sent.facts(), sent.relatives()).stream()
        .map(
            row ->
                Link.to(
                    row.reference()
                        + ", referred on "
                        + LondonTime.format(row.received().day())
                        + row.closureNote(),
                    CaseHeader.url(view.caller(), row.reference())))
        .toList();
  }
}
