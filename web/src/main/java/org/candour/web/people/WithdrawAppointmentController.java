package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.JournalEntry;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Withdraws an appointment entry that was made by mistake. */
@Path("p/{partnership}/people/withdraw/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class WithdrawAppointmentController extends AbstractController {
  private static final String REASON = "reason";

  @Inject PeopleService peopleService;
  @Inject AuditTrailService auditTrailService;

  @PathParam("place")
  long sequence;

  @GET
  public Response form() {
    Caller caller = caller();
    return show(200, caller, FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    Caller caller = caller();
    String reason = formData.text(REASON);
    if (reason.isEmpty() || TextInput.length(reason) > FieldKind.LONGEST_NARRATIVE) {
      String message =
          reason.isEmpty()
              ? "Enter what was wrong"
              : "The reason must be 20,000 characters or fewer";
      return show(422, caller, formData, List.of(FieldError.input(REASON, message)));
    }
    return OutcomePage.of(
        peopleService.execute(
            caller.user(),
            new AppointmentCommand.WithdrawAppointment(sequence, reason),
            CommandOptionFields.options(formData)),
        view -> PageResponses.redirectTo(PeopleUrls.people(caller), FlashMessage.TAKEN_BACK),
        (status, reasons) ->
            show(
                status,
                caller,
                formData,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, Caller caller, FormData formData, List<FieldError> errors) {
    PeopleHistory history =
        auditTrailService
            .ofPartnership(caller.user())
            .filter(h -> h.people().manages())
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "people/withdraw.vm",
        PeopleUrls.subpage(caller, "Withdraw an entry").failing(!errors.isEmpty()),
        page(history, caller, formData, errors));
  }

  private WithdrawAppointmentPage page(
      PeopleHistory history, Caller caller, FormData formData, List<FieldError> errors) {
    JournalEntry entry =
        history.entries().stream()
            .filter(e -> e.sequence() == sequence)
            .filter(e -> e.event() instanceof Appointed || e.event() instanceof AppointmentEnded)
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return new WithdrawAppointmentPage(
        history.entryFormatter().title(entry),
        "Entry " + sequence + ", " + entry.metadata().happened().displayText(),
        entry.event() instanceof AppointmentEnded,
        PeopleUrls.withdraw(caller, sequence),
        PeopleUrls.people(caller),
        formData.text(REASON),
        FieldError.messageFor(REASON, errors),
        history.people().tag(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
