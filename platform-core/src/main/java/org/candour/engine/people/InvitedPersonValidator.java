package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.InvitationEvent.AccountChangeStarted;
import org.candour.domain.journal.InvitationEvent.AccountChanged;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.InvitationEvent.AccountConfirmed;
import org.candour.domain.journal.InvitationEvent.AccountDeclined;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.InvitationEvent.PersonInvited;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.ValidationResult;

/** Validates invitations, their acceptance and contact details. */
record InvitedPersonValidator(PeopleContext context, ValidationResult result) {
  private static final String PERSON = "person";
  private static final String ADDRESS = "address";
  private static final String REQUEST = "request";

  /** Validates the event if it is one of these, and returns whether it was. */
  boolean validateIfHandled(JournalEvent event) {
    if (event instanceof PersonInvited personInvited) {
      requireAuthority(personInvited.person());
      requirePendingInvitation(personInvited.person());
      validateAddress(personInvited.person(), roster().resolve(personInvited.person()));
    } else if (event instanceof AccountChangeStarted started) {
      changes().validateStart(started);
      validateAddress(started.invited(), started.person());
    } else if (event instanceof AccountChanged changed) {
      validateAcceptance(changed.invited(), changed.account());
    } else if (event instanceof InvitationWithdrawn invitationWithdrawn) {
      requireAuthority(invitationWithdrawn.person());
      requirePendingInvitation(invitationWithdrawn.person());
    } else if (event instanceof InvitationAccepted invitationAccepted) {
      validateAcceptance(invitationAccepted.invited(), invitationAccepted.person());
    } else if (event instanceof AccountConfirmationRequested request) {
      linkUsed(request.invited(), request.person());
    } else if (event instanceof AccountConfirmed confirmed) {
      decidable(confirmed.request()).ifPresent(this::confirmable);
    } else if (event instanceof AccountDeclined declined) {
      decidable(declined.request());
    } else if (event instanceof ContactDetailsSet howToReach) {
      validateContactDetails(howToReach);
    } else {
      return false;
    }
    return true;
  }

  /** Returns whether the person has a pending invitation, or is being invited in this proposal. */
  boolean isInvited(PersonId person) {
    return roster()
        .invitation(person)
        .map(InvitedPerson::isPending)
        .orElseGet(
            () ->
                InvitedPerson.isProvisional(person)
                    && context.proposal().events().stream()
                        .anyMatch(event -> invites(event, person)));
  }

  private static boolean invites(JournalEvent event, PersonId invitee) {
    return event.equals(new PersonInvited(invitee))
        || (event instanceof AccountChangeStarted started && started.invited().equals(invitee));
  }

  private AccountChangeValidator changes() {
    return new AccountChangeValidator(context, result);
  }

  private void requireAuthority(PersonId invitee) {
    roster()
        .movedBy(invitee)
        .ifPresentOrElse(
            changes()::requireAuthority, () -> result.addViolation(context.checkMayManagePeople()));
  }

  /** Returns the refusal if the id is not a valid account id. */
  static Optional<Reason> checkAccountId(PersonId person) {
    return person.value().matches("[!-~]{1,80}")
        ? Optional.empty()
        : Optional.of(
            Reason.input(PERSON, "The account ID must be 1 to 80 characters, with no spaces.")
                .withRemedy("Copy it from the sign-in service."));
  }

  private Roster roster() {
    return context.roster();
  }

  private void requirePendingInvitation(PersonId person) {
    if (!isInvited(person)) {
      result.addViolation(
          Reason.integrity(
                  PERSON, "This person has no open invitation. They may have accepted it already.")
              .withRemedy("Check the People page."));
    }
  }

  /** An email address identifies one person; a second invitation would create a duplicate. */
  private void validateAddress(PersonId person, PersonId owner) {
    Optional<String> address = roster().address(person);
    if (address.isEmpty()) {
      result.addViolation(
          Reason.input(ADDRESS, "Enter their work email address.")
              .withRemedy("The invitation will be sent to this address."));
      return;
    }
    roster().people().stream()
        .filter(other -> !other.equals(person) && !other.equals(owner))
        .filter(
            other ->
                roster()
                    .address(other)
                    .filter(otherAddress -> otherAddress.equalsIgnoreCase(address.get()))
                    .isPresent())
        .findFirst()
        .ifPresent(
            other ->
                result.addViolation(
                    addressTaken(other), "Another person already uses this email address."));
  }

  private Reason addressTaken(PersonId other) {
    String name =
        Optional.ofNullable(roster().names().get(other))
            .map(Value::displayText)
            .orElse("Another person");
    Optional<InvitedPerson> invited = roster().invitation(other);
    if (invited.isPresent()) {
      return Reason.integrity(
              ADDRESS,
              name
                  + " was invited at this email address on "
                  + LondonTime.format(LondonTime.dayOf(invited.get().since()))
                  + ".")
          .withRemedy("You can resend that invitation from the People page.");
    }
    boolean holds =
        !roster().appointments().at(context.now()).heldBy(other, context.today()).isEmpty();
    return Reason.integrity(
            ADDRESS,
            holds
                ? name + " already uses this email address."
                : name + ", who has left, used this email address.")
        .withRemedy(
            holds
                ? "If this is the same person, add the role or move them to a new account on"
                    + " their page. If not, check the address."
                : "If this is the same person, add the role on their page and they can"
                    + " sign in as before. If not, remove the address from their page first.");
  }

  /** An account accepts for itself, unless the business unit has just confirmed it. */
  private void validateAcceptance(PersonId invitee, PersonId account) {
    boolean confirmed =
        roster()
            .accountRequest(invitee, account)
            .filter(
                request ->
                    context.proposal().events().contains(new AccountConfirmed(request.sequence())))
            .isPresent();
    if (!confirmed) {
      linkUsed(invitee, account);
    }
  }

  /**
   * The checks on any account that uses a link, whether it is accepted at once or has to wait. An
   * account that already has a role here is another person, and nobody gives themself a role by an
   * invitation that they made.
   */
  private void linkUsed(PersonId invitee, PersonId account) {
    if (PersonAccounts.isReplaced(account)) {
      result.addViolation(
          Reason.authority("This account has been replaced by another in this partnership.")
              .withRemedy("Sign in with your new account."));
      return;
    }
    result.addViolation(checkAccountId(account));
    if (!context.isCaller(account)) {
      result.addViolation(Reason.authority("You cannot accept an invitation for another person."));
    }
    Optional<InvitedPerson> invited = roster().invitation(invitee);
    if (invited.filter(InvitedPerson::isPending).isEmpty()) {
      result.addViolation(
          Reason.integrity("invited", "This invitation has been used or withdrawn."));
    } else if (!context.now().isBefore(invited.get().latestExpiry())) {
      result.addViolation(Reason.integrity("invited", "This invitation has expired."));
    }
    Optional<PersonId> moves = roster().movedBy(invitee);
    if (moves.isPresent()) {
      changes().requireAvailable(moves.get(), account);
    } else if (hasRole(account)) {
      result.addViolation(
          Reason.integrity(PERSON, "You already have a role in this partnership.")
              .withRemedy(
                  "If the link is for another person, forward it to them: it still works."
                      + " If it is for you, ask the business unit to add the role to your"
                      + " account."));
    } else if (madeInvitation(account, invitee)) {
      result.addViolation(
          Reason.authority("You cannot accept an invitation that you sent.")
              .withRemedy("Send the link to the person you invited. It still works."));
    }
  }

  /** The request, if it is pending and the caller may decide it. */
  private Optional<AccountRequest> decidable(long sequence) {
    if (!context.isBusinessUnit() && !isOwnRecovery(sequence)) {
      result.addViolation(
          Reason.authority("Only the business unit can confirm or decline an account.")
              .withRemedy("Ask the business unit to decide."));
      return Optional.empty();
    }
    Optional<AccountRequest> request =
        roster().accountRequest(sequence).filter(AccountRequest::isPending);
    if (request.isEmpty()) {
      result.addViolation(
          Reason.integrity(REQUEST, "This account is not waiting for confirmation.")
              .withRemedy(
                  "A colleague may have decided, or the invitation may have been accepted or"
                      + " withdrawn. Check the history on the People page."));
    }
    return request;
  }

  /** The service operator decides only on accounts that used a recovery link. */
  private boolean isOwnRecovery(long sequence) {
    return context.isRecovery()
        && roster()
            .accountRequest(sequence)
            .filter(request -> madeInvitation(Recovery.ACTOR.person(), request.invited()))
            .isPresent();
  }

  /** The account may have been given a role while it waited, so the checks on it are repeated. */
  private void confirmable(AccountRequest request) {
    Optional<PersonId> moves = roster().movedBy(request.invited());
    if (isCallersOwn(request) || moves.filter(context::isCaller).isPresent()) {
      result.addViolation(
          Reason.authority("You cannot confirm your own account, or one with your email address.")
              .withRemedy("Ask a colleague in the business unit to decide."));
    } else if (moves.isPresent()) {
      changes().requireAvailable(moves.get(), request.account());
    } else if (hasRole(request.account())
        || roster().accounts().movedTo(request.account()).isPresent()) {
      result.addViolation(
          Reason.integrity(REQUEST, "This account already has a role in the partnership.")
              .withRemedy(
                  "Decline it. If that person needs another role, appoint them on their page."));
    } else if (madeInvitation(request.account(), request.invited())) {
      result.addViolation(
          Reason.authority("This account made the invitation, so it cannot accept it.")
              .withRemedy("Decline it."));
    }
  }

  private boolean isCallersOwn(AccountRequest request) {
    Optional<String> callersAddress = roster().address(context.proposal().by().person());
    return context.isCaller(request.account())
        || callersAddress
            .flatMap(
                own -> request.address().filter(address -> WorkEmailAddress.same(own, address)))
            .isPresent();
  }

  private boolean madeInvitation(PersonId account, PersonId invitee) {
    return context.people().journal().stream()
        .filter(entry -> entry.metadata().by().person().equals(account))
        .anyMatch(entry -> issuedByAcceptor(entry, invitee));
  }

  /** Returns whether the person has a role today or later. */
  private boolean hasRole(PersonId person) {
    return roster().appointments().at(context.now()).all().stream()
        .filter(appointment -> appointment.person().equals(person))
        .anyMatch(this::hasNotEnded);
  }

  private boolean hasNotEnded(Appointment appointment) {
    return appointment.until().map(last -> !last.isBefore(context.today())).orElse(true);
  }

  private static boolean issuedByAcceptor(JournalEntry entry, PersonId invitee) {
    return invites(entry.event(), invitee)
        || (entry.event() instanceof Appointed made && made.person().equals(invitee));
  }

  private void validateContactDetails(ContactDetailsSet howToReach) {
    if (!context.isCaller(howToReach.person())) {
      result.addViolation(context.checkMayManagePeople());
    }
    if (!roster().people().contains(howToReach.person())) {
      result.addViolation(Reason.integrity(PERSON, "No person in this partnership has that ID."));
    }
    ContactDetails details = ContactDetails.of(howToReach.answers());
    details
        .telephone()
        .filter(number -> !ContactDetails.isTelephoneNumber(number))
        .ifPresent(
            error ->
                result.addViolation(
                    Reason.input(
                        ContactDetailsSet.TELEPHONE,
                        "Enter a telephone number, like 01632 960 001 or 07700 900 982.")));
    details.away().ifPresent(away -> validateAway(howToReach.person(), away));
  }

  private void validateAway(PersonId person, AwayPeriod away) {
    if (away.by().equals(Optional.of(person))) {
      result.addViolation(
          Reason.input(
              ContactDetailsSet.COVERED_BY, "Select a different person to provide cover."));
    } else if (away.by().filter(by -> !hasRole(by)).isPresent()) {
      result.addViolation(
          Reason.input(
              ContactDetailsSet.COVERED_BY, "Select a person who has a role in this partnership."));
    }
    if (away.until().isBefore(away.from())) {
      result.addViolation(
          Reason.input(
              ContactDetailsSet.COVERED_UNTIL,
              "The end date must be the same as or after the start date."));
    } else if (away.until().isBefore(context.today())) {
      result.addViolation(
          Reason.input(
              ContactDetailsSet.COVERED_UNTIL, "The end date must be today or in the future."));
    }
  }
}
