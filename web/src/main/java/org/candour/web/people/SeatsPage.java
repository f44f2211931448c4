package org.candour.web.people;

import jakarta.ws.rs.POST;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.people.AppointableRole;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Vacancy;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;

/**
 * View model of every body's seats on a date: holders, deputies and vacancies.
 *
 * @param day the date, formatted
 * @param unheld the required posts that agencies have not filled, each with its rule
 */
public record SeatsPage(
    List<Link> tabs, String action, String day, List<BodyPart> bodies, List<VacancyRow> unheld) {
  /**
   * A vacancy with its rule.
   *
   * @param invitations a link for each role that would fill it; none if the user may not invite, or
   *     it is reserved for an invitee
   */
  public record VacancyRow(ReasonView reason, List<Link> invitations) {}

  /** The seats of one body. */
  public record BodyPart(String id, String name, int vacant, List<SeatRow> seats) {}

  /**
   * One seat.
   *
   * @param note its agency, associated posts and number of places
   * @param vacancies its vacancies, each with its rule
   */
  public record SeatRow(
      String name,
      String note,
      List<Link> members,
      List<Link> deputies,
      List<VacancyRow> vacancies) {}

  static SeatsPage of(PeopleView view, Caller caller) {
    return new SeatsPage(
        PeopleUrls.tabs(caller, view, "/seats"),
        PeopleUrls.people(caller) + "/seats",
        LondonTime.format(view.on()),
        view.framework().bodies().values().stream()
            .map(c -> body(c.body(), view, caller))
            .filter(b -> !b.seats().isEmpty())
            .toList(),
        view.unheld().stream()
            .map(
                u ->
                    new VacancyRow(
                        vacancy(u.message(), u.rule().map(ReasonView::of)),
                        invitations(
                            List.of(new HoldsPost(u.post())),
                            Optional.of(u.agency()),
                            1,
                            view,
                            caller)))
            .toList());
  }

  private static BodyPart body(Body body, PeopleView view, Caller caller) {
    int vacant =
        view.vacancies().stream()
            .filter(v -> v.body().equals(body.id()))
            .mapToInt(v -> v.places())
            .sum();
    return new BodyPart(
        "body-" + body.id(),
        body.name(),
        vacant,
        body.seats().stream().map(seat -> seat(body, seat, view, caller)).toList());
  }

  private static SeatRow seat(Body body, Seat seat, PeopleView view, Caller caller) {
    Holding deputy = new Deputises(body.id(), seat.id());
    return new SeatRow(
        seat.name(),
        note(seat, view),
        holders(held -> isMember(held, body, seat), view, caller),
        holders(deputy::equals, view, caller),
        view.vacancies().stream()
            .filter(v -> v.body().equals(body.id()) && v.seat().equals(seat.id()))
            .map(
                v ->
                    new VacancyRow(
                        vacancy(v.message(), v.rule().map(ReasonView::of)),
                        invitations(rolesFor(v, seat), seat.agency(), v.places(), view, caller)))
            .toList());
  }

  private static List<Holding> rolesFor(Vacancy vacancy, Seat seat) {
    return switch (vacancy.kind()) {
      case POST -> seat.posts().stream().<Holding>map(HoldsPost::new).toList();
      case PLACE -> List.of(new HoldsSeat(vacancy.body(), seat.id()));
      case DEPUTY -> List.of(new Deputises(vacancy.body(), seat.id()));
    };
  }

  private static List<Link> invitations(
      List<Holding> roles, Optional<String> agency, int places, PeopleView view, Caller caller) {
    long reserved =
        held(view)
            .filter(AppointmentStatus::awaitsAcceptance)
            .map(AppointmentStatus::appointment)
            .filter(
                held ->
                    roles.contains(held.holding())
                        && agency.map(held.agency()::equals).orElse(true))
            .count();
    if (!view.manages() || reserved >= places || view.on().isBefore(LondonTime.dayOf(view.now()))) {
      return List.of();
    }
    return AppointableRole.in(view.framework()).stream()
        .filter(role -> role.fixed().filter(roles::contains).isPresent())
        .map(
            role ->
                Link.to(
                    role.label(),
                    PeopleUrls.invite(
                        caller, role.label(), agency.or(role::owner).orElse(""), view.on())))
        .toList();
  }

  private static ReasonView vacancy(String message, Optional<ReasonView> rule) {
    return new ReasonView(
        message,
        "",
        rule.map(ReasonView::rule).orElse(""),
        rule.map(ReasonView::cites).orElse(""),
        "");
  }

  private static boolean isMember(Holding held, Body body, Seat seat) {
    return held.equals(new HoldsSeat(body.id(), seat.id()))
        || (held instanceof HoldsPost post && seat.posts().contains(post.post()));
  }

  private static String note(Seat seat, PeopleView view) {
    List<String> notes = new ArrayList<>();
    seat.agency().map(view.framework().register()::agencyName).ifPresent(notes::add);
    if (!seat.posts().isEmpty()) {
      notes.add(
          "comes with the role of "
              + String.join(
                  " or ",
                  seat.posts().stream().map(view.framework().register()::postName).toList()));
    }
    if (seat.places() > 1) {
      notes.add(seat.places() + " places");
    }
    if (seat.onlyWhen().isPresent()) {
      notes.add("for some cases only");
    }
    return String.join(", ", notes);
  }

  private static List<Link> holders(Predicate<Holding> isRole, PeopleView view, Caller caller) {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    return held(view)
        .filter(h -> isRole.test(h.appointment().holding()))
        .map(h -> h.appointment().person())
        .distinct()
        .map(
            person ->
                Link.to(
                    formatter.name(person)
                        + (InvitedPerson.isProvisional(person) ? ", invited" : ""),
                    PeopleUrls.person(caller, person)))
        .toList();
  }

  private static Stream<AppointmentStatus> held(PeopleView view) {
    LocalDate today = LondonTime.dayOf(view.now());
    return view.roster().held().stream()
        .filter(h -> !h.withdrawn())
        .filter(
            h ->
                view.on().equals(today)
                    ? h.appointment().isActiveAt(view.now())
                    : h.appointment().isActiveOn(view.on()));
  }
}
