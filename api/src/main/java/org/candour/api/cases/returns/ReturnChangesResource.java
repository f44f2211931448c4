package org.candour.api.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.people.organisations.OrganisationParser;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.http.MaxBodySize;

/** REST endpoint for changes to one agency's request, by the agency or the business unit. */
@Path(
    "partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/changes")
public class ReturnChangesResource extends AbstractResource {
  private static final Map<String, Action> ACTIONS = WireCodes.all(Action.class);

  @Inject ReturnRequestService returnRequestService;
  @Inject EmailAvailability email;

  /** The values of {@code do}. */
  enum Action {
    ASK_FOR_MORE_TIME,
    PROPOSE_COLLEAGUE,
    AGREE,
    DECLINE,
    CHANGE_DUE_DATE,
    CHANGE_CONTACT,
    RECORD_NIL_RETURN,
    CLOSE,
    RESTRICT
  }

  /** Executes the command selected by {@code do}. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response change(JsonRequest json) {
    TenantUser user = user();
    openCase();
    ReturnChangeCommand command = command(json);
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        returnRequestService.change(user, reference, command, options),
        named ->
            ReturnChangeResponse.of(
                openCase(), new ReturnLocator(reference, review, step, agency), named));
  }

  private ReturnChangeCommand command(JsonRequest json) {
    return switch (json.oneOf("do", ACTIONS, Action.RESTRICT)) {
      case ASK_FOR_MORE_TIME ->
          new ReturnChangeCommand.RequestMoreTime(
              review, step, agency, json.day("until"), json.narrative("reason"));
      case PROPOSE_COLLEAGUE ->
          new ReturnChangeCommand.ProposeColleague(
              review,
              step,
              agency,
              OrganisationParser.optionalContact(json)
                  .orElseGet(() -> new NewContact("", "", Optional.empty())),
              json.optionalNarrative("reason").orElse(""));
      case AGREE ->
          new ReturnChangeCommand.AnswerReturnProposal(
              review,
              step,
              agency,
              json.sequenceNumber("place"),
              true,
              json.optionalDay("until"),
              json.optionalNarrative("reason").orElse(""),
              email.hasServer());
      case DECLINE ->
          new ReturnChangeCommand.AnswerReturnProposal(
              review,
              step,
              agency,
              json.sequenceNumber("place"),
              false,
              Optional.empty(),
              json.narrative("reason"),
              email.hasServer());
      case CHANGE_DUE_DATE ->
          new ReturnChangeCommand.ChangeReturnDueDate(
              review, step, agency, json.day("until"), json.narrative("reason"));
      case CHANGE_CONTACT ->
          new ReturnChangeCommand.ChangeReturnContact(
              review,
              step,
              agency,
              json.optionalPerson("person"),
              OrganisationParser.optionalContact(json),
              email.hasServer());
      case RECORD_NIL_RETURN ->
          new ReturnChangeCommand.RecordNilReturn(
              review, step, agency, json.text("answer"), json.text("givenBy"));
      case CLOSE ->
          new ReturnChangeCommand.CloseReturn(review, step, agency, json.narrative("reason"));
      case RESTRICT ->
          new ReturnChangeCommand.RestrictReturn(
              review,
              step,
              agency,
              json.texts("questions"),
              Set.copyOf(json.objects("files", file -> file.sequenceNumber("place"))));
    };
  }
}
