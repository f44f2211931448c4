package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.access.AgencyCard;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.organisations.OrganisationContactFields;

/**
 * The business unit's “Change or close”: an agency's contact, its due date, a nil return or
 * closing.
 */
@Path(AbstractReturnController.PATH + "/change")
public class ReturnChangeController extends AbstractReturnController {
  private static final String CONTACT = "contact";
  private static final String DATE = "date";
  private static final String NIL = "nil";
  private static final String CLOSE = "close";
  private static final Control<String> CHANGE =
      Control.choice("do", List.of(CONTACT, DATE, NIL, CLOSE), "Select what you want to do");
  private static final Control<String> PERSON =
      Control.text("person").onlyIf(data -> data.is("do", CONTACT));
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The due date")
          .required("Enter the new due date")
          .onlyIf(data -> data.is("do", DATE));
  private static final Control<String> WHY = Control.narrative("date-reason", "The reason");
  private static final Control<String> ANSWER =
      Control.text("answer")
          .required("Select the type of nil return")
          .onlyIf(data -> data.is("do", NIL));
  private static final Control<String> GIVEN_BY =
      Control.text("givenBy", "The name", FieldKind.LONGEST_TEXT)
          .required("Enter who gave the nil return")
          .onlyIf(data -> data.is("do", NIL));
  private static final Control<String> REASON =
      Control.narrative(ReturnEvent.REASON, "The reason")
          .required("Enter why you are closing this request")
          .onlyIf(data -> data.is("do", CLOSE));

  @Inject AccessService accessService;

  /**
   * View model of the form.
   *
   * @param due the present due date; empty if there is none
   * @param outstanding false if only a reply to a question is owed, so only the contact can change
   * @param people those with a role at the agency who could be its contact
   */
  public record View(
      String caseTitle,
      String agency,
      String action,
      String cancelUrl,
      String due,
      String meeting,
      boolean outstanding,
      boolean takesDueDate,
      boolean needsReason,
      List<Option> people,
      List<Option> nilResponses) {}

  @GET
  public Response form(@QueryParam("do") @DefaultValue("") String change) {
    CaseView view = open();
    return find(view).needsContact(Journal.of(view.history()), view.assessment())
        ? flow(view).show(FormData.empty().with("do", change))
        : PageResponses.redirectTo(ReturnUrls.tab(view));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response change(FormData data) {
    CaseView view = open();
    FormFlow flow = flow(view);
    return flow.ifValid(
        data, () -> submitForUnit(view, flow, data, () -> command(view, data), message(data)));
  }

  private ReturnChangeCommand command(CaseView view, FormData data) {
    return switch (CHANGE.get(data)) {
      case CONTACT ->
          new ReturnChangeCommand.ChangeReturnContact(
              review,
              step,
              agency,
              data.person(PERSON.name()),
              newContact(data).read(),
              tab.sendsEmail(view.caller()));
      case DATE ->
          new ReturnChangeCommand.ChangeReturnDueDate(
              review, step, agency, UNTIL.get(data), WHY.find(data).orElse(""));
      case NIL ->
          new ReturnChangeCommand.RecordNilReturn(
              review, step, agency, ANSWER.get(data), GIVEN_BY.get(data));
      default -> new ReturnChangeCommand.CloseReturn(review, step, agency, REASON.get(data));
    };
  }

  private static FlashMessage message(FormData data) {
    return switch (CHANGE.get(data)) {
      case CONTACT -> FlashMessage.REQUEST_REPEATED;
      case DATE -> FlashMessage.RETURN_DUE_DATE;
      case NIL -> FlashMessage.NIL_RETURN_RECORDED;
      default -> FlashMessage.RETURN_CLOSED;
    };
  }

  private CaseView open() {
    CaseView view = openCase();
    require(view.caller().canManageCases());
    return view;
  }

  private static OrganisationContactFields newContact(FormData data) {
    return new OrganisationContactFields("contact-", data);
  }

  private FormFlow flow(CaseView view) {
    Control<String> why =
        needsReason(view) ? WHY.required("Enter why the due date is changing") : WHY;
    return FormFlow.of(form -> page(view))
        .controls(CHANGE, PERSON)
        .check(data -> data.is("do", CONTACT) ? newContact(data).validate() : List.of())
        .controls(UNTIL, why.onlyIf(data -> data.is("do", DATE)), ANSWER, GIVEN_BY, REASON)
        .refusalAt("why", WHY.name())
        .refusalAt("contact.name", "contact-name")
        .refusalAt("contact.address", "contact-address")
        .refusalAt("contact.telephone", "contact-telephone");
  }

  /** An agency that was asked after the policy's date needs no reason for its first. */
  private boolean needsReason(CaseView view) {
    return view.assessment()
        .step(review, step)
        .filter(status -> status.needingOwnDate().contains(agency))
        .isEmpty();
  }

  private FormPage page(CaseView view) {
    AgencyReturn owed = find(view);
    List<Option> people =
        accessService.contacts(user(), reference).stream()
            .filter(found -> found.agency().equals(agency))
            .flatMap(found -> AgencyCard.candidates(found).stream())
            .filter(person -> view.names().containsKey(person.person()))
            .map(person -> new Option(person.person(), person.name() + ", " + person.capacity()))
            .toList();
    return new FormPage(
        "returns/change.vm",
        CaseHeader.subpage(view, "Change or close a request"),
        new View(
            CaseHeader.name(view),
            FrameworkNames.agency(view.framework(), agency),
            ReturnUrls.of(view, owed) + "/change",
            ReturnUrls.tab(view),
            owed.dueDate().map(LondonTime::format).orElse(""),
            MoreTimeWarning.of(view, owed).forAnyDate(),
            owed.status().isOwed(),
            owed.deadline().isPresent(),
            needsReason(view),
            people,
            owed.nilResponses()));
  }
}
