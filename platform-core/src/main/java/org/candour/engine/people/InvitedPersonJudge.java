package org.candour.engine.people;

import java.util.Optional;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Covering;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccountConfirmationRequested;
import org.candour.journal.Happening.AccountConfirmed;
import org.candour.journal.Happening.AccountDeclined;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.InvitationAccepted;
import org.candour.journal.Happening.InvitationWithdrawn;
import org.candour.journal.Happening.PersonInvited;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Validates invitations, their acceptance and contact details. */
record InvitedPersonJudge(PeopleContext context, Judgement judgement) {
  private static final String PERSON = "person";
  private static final String ADDRESS = "address";
  private static final String REQUEST = "request";

  /** Validates the event if it is one of these, and returns whether it was. */
  boolean judges(Happening what) {
    if (what instanceof PersonInvited it) {
      judgement.against(context.mayName());
      waits(it.person());
      address(it.person());
    } else if (what instanceof InvitationWithdrawn it) {
      judgement.against(context.mayName());
      waits(it.person());
    } else if (what instanceof InvitationAccepted it) {
      accepted(it);
    } else if (what instanceof AccountConfirmationRequested request) {
      linkUsed(request.invited(), request.person());
    } else if (what instanceof AccountConfirmed confirmed) {
      decidable(confirmed.request()).ifPresent(this::confirmable);
    } else if (what instanceof AccountDeclined declined) {
      decidable(declined.request());
    } else if (what instanceof HowToReach it) {
      reached(it);
    } else {
      return false;
    }
    return true;
  }

  /** Returns whether the person has a pending invitation, or is being invited in this proposal. */
  boolean isInvited(PersonId person) {
    return roster()
        .invitation(person)
        .map(InvitedPerson::waits)
        .orElseGet(
            () ->
                InvitedPerson.is(person)
                    && context.proposal().what().contains(new PersonInvited(person)));
  }

  /** Returns the refusal if the id is not a valid account id. */
  static Optional<Reason> account(PersonId person) {
    return person.value().matches("[!-~]{1,80}")
        ? Optional.empty()
        : Optional.of(
            Reason.input(
                    PERSON,
                    "What the sign-in calls a person has 1 to 80 letters, digits or signs without"
                        + " spaces.")
                .toMend("Copy it from the sign-in service."));
  }

  private Roster roster() {
    return context.roster();
  }

  private void waits(PersonId person) {
    if (!isInvited(person)) {
      judgement.against(
          Reason.integrity(PERSON, "This person is not invited, or has come in since.")
              .toMend("Look at the people again."));
    }
  }

  /** An email address identifies one person; a second invitation would create a duplicate. */
  private void address(PersonId person) {
    Optional<String> address = roster().address(person);
    if (address.isEmpty()) {
      judgement.against(
          Reason.input(ADDRESS, "Enter their work email address.")
              .toMend("The invitation is for whoever has it."));
      return;
    }
    roster().people().stream()
        .filter(other -> !other.equals(person))
        .filter(
            other ->
                roster()
                    .address(other)
                    .filter(its -> its.equalsIgnoreCase(address.get()))
                    .isPresent())
        .findFirst()
        .ifPresent(other -> judgement.against(taken(other), "Somebody else has this address."));
  }

  private Reason taken(PersonId other) {
    String name =
        Optional.ofNullable(roster().names().get(other)).map(Value::words).orElse("Somebody");
    Optional<InvitedPerson> invited = roster().invitation(other);
    if (invited.isPresent()) {
      return Reason.integrity(
              ADDRESS,
              name
                  + " was invited by this address on "
                  + Civil.words(Civil.dayOf(invited.get().since()))
                  + ".")
          .toMend("Send that invitation again, on the page of people.");
    }
    boolean holds =
        !roster().appointments().at(context.now()).heldBy(other, context.today()).isEmpty();
    return Reason.integrity(
            ADDRESS,
            holds ? name + " has this address." : name + ", who has left, had this address.")
        .toMend(
            holds
                ? "If you mean them, appoint them on their page. If not, check the address."
                : "If you mean them, appoint them on their page: they sign in as before. If"
                    + " somebody else has it now, take it away there first.");
  }

  /** An account accepts for itself, unless the business unit has just confirmed it. */
  private void accepted(InvitationAccepted accepted) {
    boolean confirmed =
        roster()
            .accountRequest(accepted.invited(), accepted.person())
            .filter(
                request ->
                    context.proposal().what().contains(new AccountConfirmed(request.place())))
            .isPresent();
    if (!confirmed) {
      linkUsed(accepted.invited(), accepted.person());
    }
  }

  /**
   * The checks on any account that uses a link, whether it is accepted at once or has to wait. An
   * account that already has a role here is another person, and nobody gives themself a role by an
   * invitation that they made.
   */
  private void linkUsed(PersonId invitee, PersonId account) {
    judgement.against(account(account));
    if (!context.self(account)) {
      judgement.against(Reason.authority("Nobody comes in for somebody else."));
    }
    Optional<InvitedPerson> invited = roster().invitation(invitee);
    if (invited.filter(InvitedPerson::waits).isEmpty()) {
      judgement.against(Reason.integrity("invited", "This invitation has been used or withdrawn."));
    } else if (!context.now().isBefore(invited.get().until())) {
      judgement.against(Reason.integrity("invited", "This invitation has ended."));
    }
    if (holds(account)) {
      judgement.against(
          Reason.integrity(PERSON, "You hold something in this partnership already.")
              .toMend(
                  "If the link is for somebody else, hand it on: it still works. If it is for you,"
                      + " ask the business unit to appoint you on your own page."));
    } else if (madeInvitation(account, invitee)) {
      judgement.against(
          Reason.authority("You made this invitation, and nobody appoints themself.")
              .toMend("Hand the link to the person it is for. It still works."));
    }
  }

  /** The request, if it is pending and the caller may decide it. */
  private Optional<AccountRequest> decidable(long place) {
    if (!context.runs()) {
      judgement.against(
          Reason.authority("Only the business unit can confirm or decline an account.")
              .toMend("Ask the business unit to decide."));
      return Optional.empty();
    }
    Optional<AccountRequest> request =
        roster().accountRequest(place).filter(AccountRequest::isPending);
    if (request.isEmpty()) {
      judgement.against(
          Reason.integrity(REQUEST, "This account is not waiting for confirmation.")
              .toMend(
                  "A colleague may have decided, or the invitation may have been accepted or"
                      + " withdrawn. Check the history on the People page."));
    }
    return request;
  }

  /** The account may have been given a role while it waited, so the checks on it are repeated. */
  private void confirmable(AccountRequest request) {
    if (isCallersOwn(request)) {
      judgement.against(
          Reason.authority("You cannot confirm your own account, or one with your email address.")
              .toMend("Ask a colleague in the business unit to decide."));
    } else if (holds(request.account())) {
      judgement.against(
          Reason.integrity(REQUEST, "This account already has a role in the partnership.")
              .toMend(
                  "Decline it. If that person needs another role, appoint them on their page."));
    } else if (madeInvitation(request.account(), request.invited())) {
      judgement.against(
          Reason.authority("This account made the invitation, so it cannot accept it.")
              .toMend("Decline it."));
    }
  }

  private boolean isCallersOwn(AccountRequest request) {
    Optional<String> callersAddress = roster().address(context.proposal().by().person());
    return context.self(request.account())
        || callersAddress
            .flatMap(own -> request.address().filter(address -> WorkAddress.same(own, address)))
            .isPresent();
  }

  private boolean madeInvitation(PersonId account, PersonId invitee) {
    return context.grown().journal().stream()
        .filter(entry -> entry.stamp().by().person().equals(account))
        .anyMatch(entry -> gives(entry, invitee));
  }

  /** Returns whether the person has a role today or later. */
  private boolean holds(PersonId person) {
    return roster().appointments().at(context.now()).all().stream()
        .filter(held -> held.person().equals(person))
        .anyMatch(this::goesOn);
  }

  private boolean goesOn(Appointment held) {
    return held.until().map(last -> !last.isBefore(context.today())).orElse(true);
  }

  private static boolean gives(Entry entry, PersonId invitee) {
    return (entry.what() instanceof PersonInvited invited && invited.person().equals(invitee))
        || (entry.what() instanceof Appointed made && made.person().equals(invitee));
  }

  private void reached(HowToReach it) {
    if (!context.self(it.person())) {
      judgement.against(context.mayName());
    }
    if (!roster().people().contains(it.person())) {
      judgement.against(Reason.integrity(PERSON, "This partnership knows nobody by that id."));
    }
    Reach reach = Reach.of(it.answers());
    reach
        .telephone()
        .filter(number -> !Reach.isNumber(number))
        .ifPresent(
            wrong ->
                judgement.against(
                    Reason.input(
                        HowToReach.TELEPHONE,
                        "Enter a telephone number, like 01632 960 001 or 07700 900 982.")));
    reach.cover().ifPresent(cover -> covered(it.person(), cover));
  }

  private void covered(PersonId person, Covering cover) {
    if (cover.by().equals(person)) {
      judgement.against(
          Reason.input(HowToReach.COVERED_BY, "Choose somebody else: nobody covers for themself."));
    } else if (!holds(cover.by())) {
      judgement.against(
          Reason.input(
              HowToReach.COVERED_BY, "Choose somebody who holds something in this partnership."));
    }
    if (cover.until().isBefore(cover.from())) {
      judgement.against(
          Reason.input(HowToReach.COVERED_UNTIL, "The last day must be on or after the first."));
    } else if (cover.until().isBefore(context.today())) {
      judgement.against(
          Reason.input(HowToReach.COVERED_UNTIL, "The last day must be today or later."));
    }
  }
}
