package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.people.InvitedPerson;

/**
 * Issues the links with which invited people accept their invitations.
 *
 * <p>A link is generated when its email is rendered, so its secret is never stored. A retried email
 * gets a new link.
 */
public record InvitationLinkIssuer(MailEnqueuer context) {
  private static final String ABOUT = "invitation";

  /** Enqueues the invitation as a separate, immediate email. */
  public void send(InvitedPerson invitedPerson) {
    OutboxRow row =
        OutboxRow.of(
            Ids.next(context.now()),
            invitedPerson.person(),
            MailKind.INVITED.code(),
            Ids.ofPartnership(context.partnership()),
            ABOUT,
            Long.toString(invitedPerson.sequence()),
            context.now());
    context
        .tx()
        .repository(OutboxRepository.class)
        .put(context.partnership(), List.of(row.unbatched(context.now())));
  }

  /** Generates a link to be passed on manually. */
  public IssuedInvitationLink issue(InvitedPerson invitedPerson, String name) {
    Secret secret = Secret.generate();
    context
        .tx()
        .repository(ProvisioningRepository.class)
        .invite(
            context.partnership(),
            new PersonLinkRow(
                secret.hash(),
                invitedPerson.person(),
                invitedPerson.sequence(),
                context.now(),
                invitedPerson.until()));
    return new IssuedInvitationLink(context.partnership(), name, secret, invitedPerson.until());
  }

  /**
   * Generates the link for an outbox row. Empty if the invitation was accepted, withdrawn,
   * superseded or has expired.
   */
  Optional<IssuedInvitationLink> issueFor(OutboxRow row) {
    return invited(row.person())
        .filter(
            invitedPerson ->
                invitedPerson.isPending() && context.now().isBefore(invitedPerson.until()))
        .filter(invitedPerson -> Long.toString(invitedPerson.sequence()).equals(row.occurrence()))
        .map(invitedPerson -> issue(invitedPerson, ""));
  }

  /** Returns whether the row's link moves an existing person to a new account. */
  boolean changesAccount(OutboxRow row) {
    return invited(row.person()).flatMap(InvitedPerson::moves).isPresent();
  }

  private Optional<InvitedPerson> invited(PersonId person) {
    PartnershipData.StoredJournal journal =
        context
            .data()
            .journal(
                JournalSubject.ofPartnership(context.partnership().value()),
                Ids.ofPartnership(context.partnership()));
    return Engine.roster(journal.entries(), Instant.MAX).invitation(person);
  }
}
