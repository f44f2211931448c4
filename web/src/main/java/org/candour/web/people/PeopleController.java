package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Shows a partnership's people, the seats of its bodies, and its own journal. */
@Path("p/{partnership}/people")
@Controller
@RequestScoped
public class PeopleController extends AbstractController {
  private static final Control<LocalDate> SEATS_ON = Control.date("on", "The day");

  @Inject ListService listService;
  @Inject AuditTrailService auditTrailService;
  @Inject PeopleService peopleService;

  @GET
  public Response list() {
    Caller caller = caller();
    PeopleView view = view(caller, Optional.empty());
    return PageResponses.show(
        "people/people.vm",
        PeopleUrls.page(caller, "People"),
        PeoplePage.of(
            view,
            view.manages()
                ? UncoveredWorkSection.of(
                    new ListRows.LeftVacant(List.of(), listService.unassignedWork(caller.user())),
                    caller)
                : UncoveredWorkSection.none(),
            caller));
  }

  @GET
  @Path("person")
  public Response person(
      @QueryParam("who") @DefaultValue("") String personId,
      @QueryParam("ended") @DefaultValue("") String ended) {
    Caller caller = caller();
    PeopleView view = view(caller, Optional.empty());
    PersonId person =
        new AppointmentFormatter(view).person(personId).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "people/person.vm",
        PeopleUrls.subpage(caller, new AppointmentFormatter(view).name(person)),
        PersonPage.of(person, view, uncoveredWork(ended, view, caller), caller));
  }

  /**
   * Returns the work left uncovered by an appointment that has just been ended; empty if it has not
   * been.
   */
  private UncoveredWorkSection uncoveredWork(String ended, PeopleView view, Caller caller) {
    return view.roster()
        .appointment(ended)
        .filter(status -> view.manages() && status.ended().isPresent())
        .map(status -> new EndAppointmentForm(status, view, caller))
        .map(form -> form.uncoveredWork(listService, FormData.empty()))
        .orElseGet(UncoveredWorkSection::none);
  }

  @GET
  @Path("seats")
  public Response seats(@Context UriInfo here) {
    Caller caller = caller();
    FormData query = new FormData(here.getQueryParameters());
    SeatsPage seats = SeatsPage.of(view(caller, SEATS_ON.find(query)), caller);
    FormFlow flow =
        FormFlow.of(
                form ->
                    new FormPage("people/seats.vm", PeopleUrls.page(caller, "Membership"), seats))
            .controls(SEATS_ON);
    return flow.ifValid(query, () -> flow.show(query));
  }

  @GET
  @Path("history")
  public Response history() {
    Caller caller = caller();
    PeopleHistory history =
        auditTrailService.ofPartnership(caller.user()).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "people/history.vm",
        PeopleUrls.page(caller, "People history"),
        PeopleHistoryPage.of(history, caller));
  }

  @GET
  @Path("readings")
  public Response readings(@QueryParam("page") @DefaultValue("1") int page) {
    Caller caller = caller();
    ListRows.Page<ListRows.AccessLogRow> rows =
        auditTrailService
            .accessLog(caller.user(), Math.max(1, page))
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "people/readings.vm",
        PeopleUrls.page(caller, "Partnership access log"),
        PartnershipAccessLogPage.of(rows, view(caller, Optional.empty()), caller));
  }

  private PeopleView view(Caller caller, Optional<LocalDate> day) {
    return peopleService.view(caller.user(), day).orElseThrow(NotFoundException::new);
  }
}
