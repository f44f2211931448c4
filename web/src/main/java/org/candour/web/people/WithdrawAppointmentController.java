package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.JournalEntry;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Withdraws an appointment entry that was made by mistake. */
@Path("p/{partnership}/people/withdraw/{place: \\d{1,9}}")
public class WithdrawAppointmentController extends AbstractPeopleController {
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason").required("Enter what was wrong");

  @Inject AuditTrailService auditTrailService;

  @PathParam("place")
  long sequence;

  /**
   * View model of the confirmation.
   *
   * @param endsAppointment whether the entry ends an appointment, which then continues
   */
  public record View(
      String title, String recordedAs, boolean endsAppointment, String action, String back) {}

  @GET
  public Response form() {
    return flow(caller()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    Caller caller = caller();
    return flow(caller)
        .reloading(() -> flow(caller))
        .submit(
            data,
            onPeople(() -> new AppointmentCommand.WithdrawAppointment(sequence, REASON.get(data))),
            PeopleUrls.people(caller),
            FlashMessage.TAKEN_BACK);
  }

  private FormFlow flow(Caller caller) {
    PeopleView view = openPeople();
    return FormFlow.of(form -> page(caller)).controls(REASON).version(view.tag());
  }

  /** Reading the history is logged, so it is read only when the page is shown. */
  private FormPage page(Caller caller) {
    PeopleHistory history = found(auditTrailService.ofPartnership(user()));
    require(history.people().manages());
    JournalEntry entry =
        history.entries().stream()
            .filter(each -> each.sequence() == sequence)
            .findFirst()
            .orElseThrow(NotFoundException::new);
    boolean endsAppointment = entry.event() instanceof AppointmentEnded;
    require(endsAppointment || entry.event() instanceof Appointed);
    return new FormPage(
        "people/withdraw.vm",
        PeopleUrls.subpage(caller, "Withdraw an entry"),
        new View(
            history.entryFormatter().title(entry),
            "Entry " + sequence + ", " + entry.metadata().happened().displayText(),
            endsAppointment,
            PeopleUrls.withdraw(caller, sequence),
            PeopleUrls.people(caller)));
  }
}
