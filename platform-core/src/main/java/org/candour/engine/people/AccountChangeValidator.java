package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.journal.InvitationEvent.AccountChangeStarted;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.ValidationResult;

/**
 * The rules for moving a person to a new account. The account gains everything that the person has,
 * so only the business unit decides, even where other posts may invite people.
 */
record AccountChangeValidator(PeopleContext context, ValidationResult result) {
  private static final String PERSON = "person";

  void validateStart(AccountChangeStarted started) {
    Roster roster = context.roster();
    PersonId person = started.person();
    requireAuthority(person);
    if (InvitedPerson.isProvisional(person) || !roster.people().contains(person)) {
      result.addViolation(
          Reason.integrity(PERSON, "No person in this partnership has an account with that ID.")
              .withRemedy("If they have not accepted their invitation yet, send it again."));
    } else if (roster.accountChange(person).isPresent()) {
      result.addViolation(
          Reason.integrity(PERSON, "This person already has a link for a new account."));
    }
  }

  /** A recovery reaches only the members of the business unit. */
  void requireAuthority(PersonId person) {
    if (context.isRecovery()) {
      if (!context.authority().isBusinessUnit(person)) {
        result.addViolation(
            Reason.authority("Only a member of the business unit can be recovered."));
      }
    } else if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can move a person to a new account.")
              .withRemedy("Ask the business unit to do it."));
    }
  }

  /** Two people are never merged: their declarations and exclusions would have to be, too. */
  void requireAvailable(PersonId person, PersonId account) {
    Roster roster = context.roster();
    if (roster.accounts().accountOf(person).equals(account)) {
      result.addViolation(
          Reason.integrity(PERSON, "This is the account that the link replaces.")
              .withRemedy("Sign in with the new account. The link still works."));
    } else if (roster.accounts().movedTo(account).isPresent()
        || (roster.knows(account) && !account.equals(person))) {
      result.addViolation(
          Reason.integrity(
                  PERSON,
                  "This account belongs, or belonged, to another person in the partnership.")
              .withRemedy("Use a different account. The link still works."));
    }
  }

  /** Returns the refusal if the id cannot be given a name or a role of its own. */
  Optional<Reason> checkIsOwnId(PersonId person) {
    Roster roster = context.roster();
    if (roster.movedBy(person).isPresent()) {
      return Optional.of(
          Reason.integrity(PERSON, "That ID is a link for a new account, not a person.")
              .withRemedy("Use the person’s own ID."));
    }
    return roster
        .accounts()
        .movedTo(person)
        .map(
            owner ->
                Reason.integrity(PERSON, "That account belongs to a person in this partnership.")
                    .withRemedy(
                        "Use the person’s own ID, which did not change with their account."));
  }
}
