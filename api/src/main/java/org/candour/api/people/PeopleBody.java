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
 * A partnership's people and their appointments.
 *
 * @param day the date to which {@code state} and the vacancies refer
 * @param tag the ETag
 * @param manages whether the caller may add and appoint people
 * @param link the invitation link of a person just invited, if the service does not send email
 * @param dueWithNobody tasks currently due that no user is available to do, in cases the caller can
 *     access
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
   * A due task that no user is available to do.
   *
   * @param reference the case reference; empty for a recurring obligation outside any case
   * @param says why no user is available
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

  /** An invitation link for the caller to pass on. It is returned only once. */
  public record Handed(String address, Instant until) {
    static Handed of(MadeLink made) {
      return new Handed(
          PublicAddress.ofThisService().at(made.path()).map(URI::toString).orElse(made.path()),
          made.until());
    }
  }

  /**
   * A person, identified by their token's {@code sub} claim, or by a provisional ID until they
   * accept their invitation.
   *
   * @param address their work email address, shown to users who manage people
   * @param telephone shown to those users and to the person themselves
   * @param cover who covers for them
   * @param invited their pending invitation, if any
   */
  public record PersonBody(
      String person,
      String name,
      Optional<String> address,
      Optional<String> telephone,
      Optional<Cover> cover,
      Optional<Invitation> invited,
      List<AppointmentBody> appointments) {}

  /** A person providing cover between two dates, inclusive. */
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

  /** The state of an appointment on a given date. */
  public enum State {
    /** Starts later. */
    PLANNED,
    HELD,
    ENDED
  }

  /** The kind of role that an appointment confers. */
  public enum Kind {
    POST,
    SEAT,
    DEPUTY,
    /** Works for an agency, with no further role from this appointment. */
    AGENCY
  }

  /**
   * An appointment.
   *
   * @param place the sequence number of the entry that created it
   * @param says the role, as text
   * @param until the last day, inclusive
   * @param left the instant on the last day at which its permissions end
   * @param because why it ended early, if it did
   * @param endPlace the sequence number of the entry that ended it early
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

  /** A vacant seat or place. */
  public record VacancyBody(
      String body,
      String seat,
      Vacancy.Kind kind,
      int places,
      String says,
      Optional<RuleBody> rule) {}

  /** A post that every agency must fill and this agency has not. */
  public record UnheldBody(String post, String agency, String says, Optional<RuleBody> rule) {}

  /** Creates the response, with people sorted by name. */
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
