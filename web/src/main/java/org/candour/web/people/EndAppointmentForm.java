package org.candour.web.people;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.Leaving;
import org.candour.application.people.PeopleView;
import org.candour.application.work.worklist.ClosedToUnit;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** The form that ends an appointment. */
record EndAppointmentForm(AppointmentStatus status, PeopleView view, Caller caller) {
  private static final Control<String> WHEN =
      Control.choice("when", List.of("now", "day"), "Select when it ends");
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The last day")
          .required("Enter the last day")
          .onlyIf(data -> data.is("when", "day"));
  private static final Control<Because> BECAUSE =
      Control.choice(
          "because",
          List.of(Because.values()),
          EndAppointmentForm::code,
          "Select why it is ending");
  private static final Control<String> REASON = Control.narrative("reason", "Further details");

  public record View(String name, String role, String action, String back, List<Option> reasons) {}

  public record Preview(
      View appointment,
      String period,
      String ends,
      String reason,
      List<String> alsoEnds,
      List<String> keeps,
      UncoveredWorkSection left,
      ClosedToUnit closed) {}

  FormFlow flow() {
    return FormFlow.of("people/end-form.vm", layout(), form -> details())
        .controls(WHEN, UNTIL, BECAUSE, REASON);
  }

  FormPage preview(FormData data, UncoveredWorkSection left, ClosedToUnit closed) {
    String ends =
        UNTIL
            .find(data)
            .map(day -> "At the end of " + LondonTime.format(day))
            .orElse("Immediately");
    String period = new AppointmentFormatter(view).period(status.appointment());
    String reason = PartnershipEntryFormatter.endReasonText(BECAUSE.get(data));
    List<AppointmentStatus> others = alsoEnded(data);
    List<AppointmentStatus> kept =
        Leaving.remaining(status.appointment().person(), view.roster(), view.now())
            .filter(role -> !role.id().equals(status.id()) && !others.contains(role))
            .toList();
    return new FormPage(
        "people/end-check.vm",
        layout(),
        new Preview(
            details(), period, ends, reason, describe(others), describe(kept), left, closed));
  }

  private List<AppointmentStatus> alsoEnded(FormData data) {
    return BECAUSE.find(data).isEmpty()
        ? List.of()
        : Leaving.alsoEndedBy(command(data), view.roster(), view.now());
  }

  private List<String> describe(List<AppointmentStatus> roles) {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    return roles.stream()
        .map(role -> formatter.role(role) + ". " + formatter.period(role.appointment()))
        .toList();
  }

  AppointmentCommand.EndAppointment command(FormData data) {
    return new AppointmentCommand.EndAppointment(
        status.id(),
        UNTIL.find(data),
        BECAUSE.get(data),
        REASON.find(data),
        Optional.of(true).filter(all -> BECAUSE.get(data) == Because.LEFT));
  }

  String nextUrl() {
    PersonId holder = status.appointment().person();
    return holder.equals(caller.user().person())
        ? "/"
        : PeopleUrls.person(caller, holder) + "&ended=" + Urls.encode(status.id());
  }

  /** Returns what is left vacant after the last day, from the form or from the recorded end. */
  UncoveredWorkSection uncoveredWork(ListService lists, FormData data) {
    return UncoveredWorkSection.of(
        lists.leftVacantBy(caller.user(), ending(data), vacantFrom(data)), caller);
  }

  ClosedToUnit closedCases(ListService lists, FormData data) {
    return lists.closedToUnitBy(caller.user(), ending(data), vacantFrom(data));
  }

  private LocalDate vacantFrom(FormData data) {
    LocalDate today = LondonTime.dayOf(view.now());
    boolean endRecorded = status.ended().isPresent() && status.appointment().left().isEmpty();
    Optional<LocalDate> last = endRecorded ? status.appointment().until() : UNTIL.find(data);
    return last.filter(day -> !day.isBefore(today)).map(day -> day.plusDays(1)).orElse(today);
  }

  private List<Appointment> ending(FormData data) {
    return Stream.concat(Stream.of(status), alsoEnded(data).stream())
        .map(AppointmentStatus::appointment)
        .toList();
  }

  private Page layout() {
    return PeopleUrls.subpage(caller, "End an appointment");
  }

  private View details() {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    PersonId holder = status.appointment().person();
    List<Option> reasons =
        Arrays.stream(Because.values())
            .map(
                because ->
                    new Option(code(because), PartnershipEntryFormatter.endReasonText(because)))
            .toList();
    return new View(
        formatter.name(holder),
        formatter.role(status),
        PeopleUrls.end(caller, status.id()),
        PeopleUrls.person(caller, holder),
        reasons);
  }

  private static String code(Because because) {
    return because.name().toLowerCase(Locale.ROOT);
  }
}
