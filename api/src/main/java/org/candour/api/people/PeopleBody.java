package org.candour.api.people;

import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.RuleBody;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Covering;
import org.candour.body.appointment.HoldsPost;
import org.candour.casework.journal.HoldingRows;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Lists;
import org.candour.casework.secret.MadeLink;
import org.candour.edge.PublicAddress;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.people.Unheld;
import org.candour.engine.people.Vacancy;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.wording.FrameworkNames;
import org.candour.wording.NameOrder;

/**
 * The people of a partnership with what they hold.
 *
 * @param day the one that {@code state} and the vacancies are told of
 * @param tag the same as the ETag
 * @param manages whether the caller may add people and appoint
 * @param link by which somebody comes in who was just invited, where this service sends no mail
 * @param dueWithNobody what is due today in the cases that open for the caller, and has nobody to
 *     do it
 */
public record PeopleBody(
    LocalDate day,
    String tag,
    boolean manages,
    List<PersonBody> people,
    List<VacancyBody> vacancies,
    List<UnheldBody> unheld,
    List<WithNobody> dueWithNobody,
    Optional<Handed> link)
    implements JsonBody {

  /**
   * Something due that nobody is there to do.
   *
   * @param reference the case; empty for what comes round outside any
   * @param says why there is nobody
   */
  public record WithNobody(
      String reference,
      String stepName,
      String rule,
      String owesName,
      Instant dueBefore,
      String says) {
    static WithNobody of(Lists.WorkRow row) {
      return new WithNobody(
          row.reference(),
          row.stepName(),
          row.rule(),
          row.owesName(),
          row.dueBefore(),
          row.nobody().orElse(""));
    }
  }

  /** A link to hand over. It is answered once. */
  public record Handed(String address, Instant until) {
    static Handed of(MadeLink made) {
      return new Handed(
          PublicAddress.ofThisService().at(made.path()).map(URI::toString).orElse(made.path()),
          made.until());
    }
  }

  /**
   * A person, by the token's {@code sub}; until they have come in, by an id of their own.
   *
   * @param address their work email address, for whoever may name people
   * @param telephone for the same, and for themself
   * @param cover who covers for them
   * @param invited how their invitation stands, while they have not come in
   */
  public record PersonBody(
      String person,
      String name,
      Optional<String> address,
      Optional<String> telephone,
      Optional<Cover> cover,
      Optional<Invitation> invited,
      List<AppointmentBody> appointments) {}

  /** Who covers for somebody, from the first to the last day. */
  public record Cover(String person, LocalDate from, LocalDate until) {
    static Cover of(Covering its) {
      return new Cover(its.by().value(), its.from(), its.until());
    }
  }

  /**
   * Somebody was invited and has not come in.
   *
   * @param since when they were, the last time
   * @param until when their link ends
   * @param accountsToConfirm accounts that used the link and are waiting for the business unit
   */
  public record Invitation(Instant since, Instant until, List<AccountToConfirm> accountsToConfirm) {
    static Invitation of(InvitedPerson invitee, Roster roster) {
      return new Invitation(
          invitee.since(),
          invitee.until(),
          roster.pendingAccounts().stream()
              .filter(request -> request.invited().equals(invitee.person()))
              .map(AccountToConfirm::of)
              .toList());
    }
  }

  /**
   * An account that used an invitation link and is not verified for the invited address.
   *
   * @param request identifies it in {@code confirm-account} and {@code decline-account}
   * @param account the token's {@code sub}
   */
  public record AccountToConfirm(
      long request,
      String account,
      Optional<String> name,
      Optional<String> address,
      boolean addressVerified,
      Instant requested) {
    static AccountToConfirm of(AccountRequest request) {
      return new AccountToConfirm(
          request.place(),
          request.account().value(),
          request.name(),
          request.address(),
          request.verified(),
          request.requested());
    }
  }

  /** How an appointment stands on a day. */
  public enum State {
    /** It begins later. */
    PLANNED,
    HELD,
    ENDED
  }

  /** What somebody holds. */
  public enum Kind {
    POST,
    SEAT,
    DEPUTY,
    /** Works for an agency, and holds nothing else by it. */
    AGENCY
  }

  /**
   * One appointment.
   *
   * @param place of the entry that made it
   * @param says what is held, in words
   * @param until the last day, still held on it
   * @param left the moment on the last day from which it gives nothing more
   * @param because why it ended early, if it did
   * @param endPlace of the entry that ended it early
   */
  public record AppointmentBody(
      String appointment,
      long place,
      Kind kind,
      String agency,
      Optional<String> post,
      Optional<String> body,
      Optional<String> seat,
      String says,
      LocalDate from,
      Optional<LocalDate> until,
      Optional<Instant> left,
      State state,
      Optional<AppointmentEnded.Because> because,
      Optional<Long> endPlace) {}

  /** A seat or place that nobody holds. */
  public record VacancyBody(
      String body,
      String seat,
      Vacancy.Kind kind,
      int places,
      String says,
      Optional<RuleBody> rule) {}

  /** A post that every agency is to have filled, and this agency has not. */
  public record UnheldBody(String post, String agency, String says, Optional<RuleBody> rule) {}

  /** The people as they are answered, by name. */
  public static PeopleBody of(PeopleView view, PersonId caller, List<Lists.WorkRow> dueWithNobody) {
    List<PersonBody> people = new ArrayList<>();
    for (PersonId person : view.roster().people()) {
      people.add(
          new PersonBody(
              person.value(),
              view.names().getOrDefault(person.value(), person.value()),
              view.roster().address(person).filter(address -> view.manages()),
              view.roster()
                  .reach(person)
                  .telephone()
                  .filter(number -> view.manages() || person.equals(caller)),
              view.roster().reach(person).cover().map(Cover::of),
              view.roster()
                  .invitation(person)
                  .filter(its -> view.manages() && its.waits())
                  .map(invitee -> Invitation.of(invitee, view.roster())),
              view.roster().held().stream()
                  .filter(h -> !h.withdrawn() && h.appointment().person().equals(person))
                  .map(h -> appointment(view, h))
                  .toList()));
    }
    people.sort(
        Comparator.comparing(PersonBody::name, NameOrder.UK).thenComparing(PersonBody::person));
    return new PeopleBody(
        view.on(),
        view.tag(),
        view.manages(),
        people,
        view.vacancies().stream().map(PeopleBody::vacancy).toList(),
        view.unheld().stream().map(PeopleBody::unheld).toList(),
        dueWithNobody.stream().map(WithNobody::of).toList(),
        view.link().map(Handed::of));
  }

  private static AppointmentBody appointment(PeopleView view, Held held) {
    Appointment its = held.appointment();
    boolean post = its.holding() instanceof HoldsPost;
    Optional<String> what = HoldingRows.what(its.holding());
    return new AppointmentBody(
        held.id(),
        held.place(),
        kind(its),
        its.agency(),
        what.filter(w -> post),
        HoldingRows.body(its.holding()),
        what.filter(w -> !post),
        FrameworkNames.holding(view.framework(), its.holding()),
        its.from(),
        its.until(),
        its.left(),
        state(its, view),
        held.ended().map(Held.Ended::because),
        held.ended().map(Held.Ended::place));
  }

  private static Kind kind(Appointment its) {
    return switch (HoldingRows.kind(its.holding())) {
      case "post" -> Kind.POST;
      case "seat" -> Kind.SEAT;
      case "deputy" -> Kind.DEPUTY;
      default -> Kind.AGENCY;
    };
  }

  private static State state(Appointment its, PeopleView view) {
    if (InvitedPerson.is(its.person()) || its.from().isAfter(view.on())) {
      return State.PLANNED;
    }
    boolean today = view.on().equals(Civil.dayOf(view.now()));
    return (today ? its.at(view.now()) : its.on(view.on())) ? State.HELD : State.ENDED;
  }

  private static UnheldBody unheld(Unheld one) {
    return new UnheldBody(one.post(), one.agency(), one.says(), one.rule().map(RuleBody::of));
  }

  private static VacancyBody vacancy(Vacancy one) {
    return new VacancyBody(
        one.body(), one.seat(), one.kind(), one.places(), one.says(), one.rule().map(RuleBody::of));
  }
}
