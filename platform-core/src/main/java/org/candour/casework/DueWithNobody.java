package org.candour.casework;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Appointments;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Request;
import org.candour.casework.store.DueFilter;
import org.candour.engine.Engine;
import org.candour.engine.people.Unheld;
import org.candour.engine.people.Vacancy;
import org.candour.engine.progress.Responsible;
import org.candour.framework.Framework;
import org.candour.time.Civil;

/** Finds deadlines owned by posts, agencies or bodies that have no one appointed to do the work. */
record DueWithNobody(Request request) {

  /** Returns the unassigned deadlines in the cases the caller can access, earliest first. */
  List<Lists.WorkRow> due() {
    return due(nobody(all(), request.now()));
  }

  /**
   * Returns the seats and deadlines that are left without a holder by the end of an appointment.
   *
   * @param day the first day without the appointment
   */
  Lists.Left by(Appointment one, LocalDate day) {
    Instant moment = day.isAfter(Civil.dayOf(request.now())) ? Civil.startOf(day) : request.now();
    Appointments without = all().without(one);
    List<Appointment> more = new ArrayList<>(without.all());
    more.add(one.ending(Optional.empty(), Optional.empty()));
    Appointments with = new Appointments(more);
    Set<String> owing = nobody(without, moment);
    owing.removeAll(nobody(with, moment));
    List<String> seats = new ArrayList<>(vacant(without.at(moment), Civil.dayOf(moment)));
    seats.removeAll(vacant(with.at(moment), Civil.dayOf(moment)));
    return new Lists.Left(seats, due(owing));
  }

  private Appointments all() {
    return request.data().appointments();
  }

  private Framework framework() {
    return request.caller().framework();
  }

  private List<String> vacant(Appointments held, LocalDate day) {
    return Stream.concat(
            Engine.vacancies(framework(), held, day).stream().map(Vacancy::says),
            Engine.unheld(framework(), held, day).stream().map(Unheld::says))
        .toList();
  }

  private List<Lists.WorkRow> due(Set<String> owing) {
    WorkLists lists = new WorkLists(request);
    WorkRows rows = new WorkRows(request, lists.mine());
    return request
        .tx()
        .dueDates()
        .next(
            request.partnership(), lists.to(), DueFilter.all().owedBy(owing), 0, Integer.MAX_VALUE)
        .stream()
        .map(rows::of)
        .toList();
  }

  /** Returns the codes of all possible owners that have no one appointed at the given instant. */
  private Set<String> nobody(Appointments appointments, Instant moment) {
    Responsible responsible = WorkRows.responsible(request, appointments, moment);
    Set<String> codes = new TreeSet<>();
    for (Framework its : request.data().history().versions()) {
      its.posts().keySet().forEach(post -> codes.add("post:" + post));
      its.agencies()
          .forEach(
              (id, agency) -> {
                codes.add("agency:" + id);
                agency.tags().forEach(tag -> codes.add("tag:" + tag));
              });
      its.bodies()
          .keySet()
          .forEach(
              body -> {
                codes.add("body:" + body);
                codes.add("chair:" + body);
              });
    }
    codes.removeIf(code -> responsible.nobody(code).isEmpty());
    return codes;
  }
}
