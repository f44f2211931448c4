package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a partnership's journal about an invitation to join it. */
public sealed interface InvitationEvent extends JournalEvent {
  /**
   * A person with a locally assigned id was invited to join. Inviting them again invalidates the
   * previous link.
   */
  @Stored("person-invited")
  record PersonInvited(PersonId person) implements InvitationEvent {}

  /**
   * An invitation was accepted. Everything recorded for the invited id now applies to the id that
   * the person signs in with.
   */
  @Stored("invitation-accepted")
  record InvitationAccepted(PersonId invited, PersonId person) implements InvitationEvent {}

  /** A pending invitation was withdrawn, and the invitee is to have no roles. */
  @Stored("invitation-withdrawn")
  record InvitationWithdrawn(PersonId person) implements InvitationEvent {}

  /**
   * An account followed an invitation link without proving that it has the invited address. It has
   * no access unless the business unit confirms it. Its name and address are answers, so that they
   * can be erased; either is absent if the identity provider did not supply it.
   *
   * @param person the account
   * @param verified whether the identity provider has verified the account's address
   */
  @Stored("account-confirmation-requested")
  record AccountConfirmationRequested(
      PersonId invited, PersonId person, boolean verified, Map<String, Value> answers)
      implements InvitationEvent {
    /** The answer that holds the name on the account. */
    public static final String NAME = "account-name";

    /** The answer that holds the account's email address. */
    public static final String ADDRESS = "account-address";

    public AccountConfirmationRequested {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The business unit confirmed that an account belongs to the invited person.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  @Stored("account-confirmed")
  record AccountConfirmed(long request) implements InvitationEvent {}

  /**
   * The business unit declined an account that followed an invitation link.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  @Stored("account-declined")
  record AccountDeclined(long request) implements InvitationEvent {}

  /**
   * A link was issued with which a person moves to a new account. It is an invitation with its own
   * provisional id, so it is resent, withdrawn and confirmed like any other.
   */
  @Stored("account-change-started")
  record AccountChangeStarted(PersonId invited, PersonId person) implements InvitationEvent {}

  /**
   * A person signs in to this partnership with another account from now on. They keep their id, and
   * the invited address becomes their work address.
   */
  @Stored("account-changed")
  record AccountChanged(PersonId invited, PersonId person, PersonId account)
      implements InvitationEvent {}
}
