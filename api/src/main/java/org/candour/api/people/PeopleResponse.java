package org.candour.api.people;

import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.journal.AppointmentRowMapper;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.people.Vacancy;
import org.candour.engine.people.VacantAgencyPost;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.http.PublicUrl;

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
public record PeopleResponse(
    LocalDate day,
    String tag,
    boolean manages,
    List<PersonResponse> people,
    List<VacancyResponse> vacancies,
    List<UnheldResponse> unheld,
    List<UnassignedTask> dueWithNobody,
    Optional<InvitationLinkResponse> link)
    implements JsonResponse {

  /**
   * A due task that no user is available to do.
   *
   * @param reference the case reference; empty for a recurring obligation outside any case
   * @param says why no user is available
   */
  public record UnassignedTask(
      String reference,
      String stepName,
      String rule,
      String owesName,
      Instant dueBefore,
      String says) {
    static UnassignedTask of(ListedTask row) {
      return new UnassignedTask(
          row.reference(),
          row.name(),
          row.rule(),
          row.details().ownerName(),
          row.dueBefore(),
          row.details().vacancy().orElse(""));
    }
  }

  /** An invitation link for the caller to pass on. It is returned only once. */
  public record InvitationLinkResponse(String address, Instant until) {
    public static InvitationLinkResponse of(IssuedInvitationLink issued) {
      return new InvitationLinkResponse(
          PublicUrl.fromConfig().resolve(issued.path()).map(URI::toString).orElse(issued.path()),
          issued.until());
    }
  }

  /**
   * A person, identified by the {@code sub} claim of their first account, or by a provisional ID
   * until they accept their invitation.
   *
   * @param address their work email address, shown to users who manage people
   * @param telephone shown to those users and to the person themselves
   * @param cover who covers for them
   * @param away when they are away, whether or not anyone covers
   * @param invited their pending invitation, if any
   * @param account the account that they have moved to, shown to users who manage people
   * @param accountChange their pending link for a new account, shown to the same users
   */
  public record PersonResponse(
      String person,
      String name,
      Optional<String> address,
      Optional<String> telephone,
      Optional<Cover> cover,
      Optional<Away> away,
      Optional<Invitation> invited,
      Optional<String> account,
      Optional<AccountChange> accountChange,
      List<AppointmentResponse> appointments) {}

  /** The first and last day of a time away. */
  public record Away(LocalDate from, LocalDate until) {}

  /** A person providing cover between two dates, inclusive. */
  public record Cover(String person, LocalDate from, LocalDate until) {
    static Cover of(CoverPeriod coverPeriod) {
      return new Cover(coverPeriod.by().value(), coverPeriod.from(), coverPeriod.until());
    }
  }

  /**
   * A pending invitation.
   *
   * @param since when it was last issued
   * @param until when its link expires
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
   * A pending link that moves a person to a new account.
   *
   * @param id identifies it in {@code invite-again} and {@code withdraw-invitation}
   */
  public record AccountChange(String id, Optional<String> address, Invitation invitation) {
    static AccountChange of(InvitedPerson link, Roster roster) {
      return new AccountChange(
          link.person().value(), roster.address(link.person()), Invitation.of(link, roster));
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
          request.sequence(),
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
  public record AppointmentResponse(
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
  public record VacancyResponse(
      String body,
      String seat,
      Vacancy.Kind kind,
      int places,
      String says,
      Optional<RuleResponse> rule) {}

  /** A post that every agency must fill and this agency has not. */
  public record UnheldResponse(
      String post, String agency, String says, Optional<RuleResponse> rule) {}

  /** Creates the response, with people sorted by name. */
  public static PeopleResponse of(
      PeopleView view, PersonId caller, List<ListedTask> dueWithNobody) {
    List<PersonResponse> people = new ArrayList<>();
    for (PersonId person : view.roster().people()) {
      people.add(
          new PersonResponse(
              person.value(),
              PersonNames.nameOf(view.names(), person),
              view.roster().address(person).filter(address -> view.manages()),
              view.roster()
                  .contactDetails(person)
                  .telephone()
                  .filter(number -> view.manages() || person.equals(caller)),
              view.roster().contactDetails(person).away().flatMap(AwayPeriod::cover).map(Cover::of),
              view.roster()
                  .contactDetails(person)
                  .away()
                  .map(away -> new Away(away.from(), away.until())),
              view.roster()
                  .invitation(person)
                  .filter(invitedPerson -> view.manages() && invitedPerson.isPending())
                  .map(invitee -> Invitation.of(invitee, view.roster())),
              Optional.ofNullable(view.roster().accounts().byPerson().get(person))
                  .filter(account -> view.manages())
                  .map(PersonId::value),
              view.roster()
                  .accountChange(person)
                  .filter(link -> view.manages())
                  .map(link -> AccountChange.of(link, view.roster())),
              view.roster().held().stream()
                  .filter(h -> !h.withdrawn() && h.appointment().person().equals(person))
                  .map(h -> appointment(view, h))
                  .toList()));
    }
    people.sort(
        Comparator.comparing(PersonResponse::name, NameComparator.UK)
            .thenComparing(PersonResponse::person));
    return new PeopleResponse(
        view.on(),
        view.tag(),
        view.manages(),
        people,
        view.vacancies().stream().map(PeopleResponse::vacancy).toList(),
        view.unheld().stream().map(PeopleResponse::unheld).toList(),
        dueWithNobody.stream().map(UnassignedTask::of).toList(),
        view.link().map(InvitationLinkResponse::of));
  }

  private static AppointmentResponse appointment(PeopleView view, AppointmentStatus status) {
    Appointment appointment = status.appointment();
    boolean post = kind(appointment) == Kind.POST;
    Optional<String> postOrSeat = AppointmentRowMapper.postOrSeat(appointment.holding());
    return new AppointmentResponse(
        status.id(),
        status.sequence(),
        kind(appointment),
        appointment.agency(),
        postOrSeat.filter(w -> post),
        AppointmentRowMapper.body(appointment.holding()).filter(body -> !post),
        postOrSeat.filter(w -> !post),
        FrameworkNames.holding(view.framework(), appointment.holding()),
        appointment.from(),
        appointment.until(),
        appointment.left(),
        state(appointment, view),
        status.ended().map(AppointmentStatus.Ended::because),
        status.ended().map(AppointmentStatus.Ended::sequence));
  }

  private static Kind kind(Appointment appointment) {
    return switch (AppointmentRowMapper.kind(appointment.holding())) {
      case "post", "review" -> Kind.POST;
      case "seat" -> Kind.SEAT;
      case "deputy" -> Kind.DEPUTY;
      default -> Kind.AGENCY;
    };
  }

  private static State state(Appointment appointment, PeopleView view) {
    if (InvitedPerson.isProvisional(appointment.person())
        || appointment.from().isAfter(view.on())) {
      return State.PLANNED;
    }
    boolean today = view.on().equals(LondonTime.dayOf(view.now()));
    boolean active = today ? appointment.isActiveAt(view.now()) : appointment.isActiveOn(view.on());
    return active ? State.HELD : State.ENDED;
  }

  private static UnheldResponse unheld(VacantAgencyPost vacantAgencyPost) {
    return new UnheldResponse(
        vacantAgencyPost.post(),
        vacantAgencyPost.agency(),
        vacantAgencyPost.message(),
        vacantAgencyPost.rule().map(RuleResponse::of));
  }

  private static VacancyResponse vacancy(Vacancy vacancy) {
    return new VacancyResponse(
        vacancy.body(),
        vacancy.seat(),
        vacancy.kind(),
        vacancy.places(),
        vacancy.message(),
        vacancy.rule().map(RuleResponse::of));
  }
}
