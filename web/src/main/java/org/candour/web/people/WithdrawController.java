package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.UUID;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.record.PeopleHistory;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.form.FieldKind;
import org.candour.form.Typed;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Withdraws an appointment entry that was made by mistake. */
@Path("p/{partnership}/people/withdraw/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class WithdrawController {
  private static final String REASON = "reason";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, Submitted.nothing(), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    String reason = said.text(REASON);
    if (reason.isEmpty() || Typed.length(reason) > FieldKind.LONGEST_NARRATIVE) {
      String says = reason.isEmpty() ? "Say what was wrong" : "What was wrong must be shorter";
      return show(422, caller, said, List.of(FieldError.input(REASON, says)));
    }
    return OutcomePage.of(
        casework
            .people()
            .on(
                caller.who(),
                new Command.WithdrawAppointment(place, reason),
                TermsFields.terms(said)),
        done -> Pages.goTo(PeopleAddress.people(caller), Done.TAKEN_BACK),
        (status, reasons) ->
            show(status, caller, said, reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, Caller caller, Submitted said, List<FieldError> wrong) {
    PeopleHistory history =
        casework
            .record()
            .ofPartnership(caller.who())
            .filter(h -> h.people().manages())
            .orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "people/withdraw.vm",
        PeopleAddress.below(caller, "Withdraw an entry").failing(!wrong.isEmpty()),
        page(history, caller, said, wrong));
  }

  private WithdrawPage page(
      PeopleHistory history, Caller caller, Submitted said, List<FieldError> wrong) {
    Entry entry =
        history.entries().stream()
            .filter(e -> e.place() == place)
            .filter(e -> e.what() instanceof Appointed || e.what() instanceof AppointmentEnded)
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return new WithdrawPage(
        history.words().title(entry),
        "Entry " + place + ", " + entry.stamp().happened().words(),
        entry.what() instanceof AppointmentEnded,
        PeopleAddress.withdraw(caller, place),
        PeopleAddress.people(caller),
        said.text(REASON),
        FieldError.with(REASON, wrong),
        history.people().tag(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }
}
