package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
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
import org.candour.web.cases.CaseAccessLogPage;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Pager;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Shows a partnership's people, the seats of its bodies, and its own journal. */
@Path("p/{partnership}/people")
public class PeopleController extends AbstractPageController {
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
    PersonId person = found(new AppointmentFormatter(view).person(personId));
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
  public Response seats() {
    Caller caller = caller();
    FormData query = new FormData(query());
    SeatsPage seats = SeatsPage.of(view(caller, SEATS_ON.find(query)), caller);
    FormFlow flow =
        FormFlow.of("people/seats.vm", PeopleUrls.page(caller, "Membership"), form -> seats)
            .controls(SEATS_ON);
    return flow.ifValid(query, () -> flow.show(query));
  }

  @GET
  @Path("history")
  public Response history() {
    Caller caller = caller();
    PeopleHistory history = found(auditTrailService.ofPartnership(caller.user()));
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
        found(auditTrailService.accessLog(caller.user(), Math.max(1, page)));
    return PageResponses.show(
        "people/readings.vm",
        PeopleUrls.page(caller, "Partnership access log"),
        PartnershipAccessLogPage.of(rows, view(caller, Optional.empty()), caller));
  }

  private PeopleView view(Caller caller, Optional<LocalDate> day) {
    return found(peopleService.view(caller.user(), day));
  }

  /** View model of the access log for partnership data outside any case. */
  public record PartnershipAccessLogPage(
      List<Link> tabs, List<CaseAccessLogPage.Row> rows, Pager pager) {
    static PartnershipAccessLogPage of(
        ListRows.Page<ListRows.AccessLogRow> page, PeopleView view, Caller caller) {
      return new PartnershipAccessLogPage(
          PeopleUrls.tabs(caller, view, PeopleUrls.ACCESS_LOG),
          CaseAccessLogPage.rows(page),
          Pager.of(page, PeopleUrls.people(caller) + PeopleUrls.ACCESS_LOG + "?page="));
    }
  }
}
