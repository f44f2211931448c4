package org.candour.casework.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.secret.MadeLink;
import org.candour.casework.secret.Secret;
import org.candour.casework.store.Ids;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.opening.PersonLinkRow;
import org.candour.engine.Engine;
import org.candour.engine.people.InvitedPerson;
import org.candour.journal.Subject;
import org.candour.tenancy.PersonId;

/**
 * Issues the links with which invited people accept their invitations.
 *
 * <p>A link is generated when its email is rendered, so its secret is never stored. A retried email
 * gets a new link.
 */
public record PersonLinks(Telling telling) {
  private static final String ABOUT = "invitation";

  /** Enqueues the invitation as a separate, immediate email. */
  public void send(InvitedPerson its) {
    OutboxRow row =
        OutboxRow.of(
            Ids.next(telling.now()),
            its.person(),
            MailKind.INVITED.code(),
            Ids.ofPartnership(telling.p()),
            ABOUT,
            Long.toString(its.place()),
            telling.now());
    telling.tx().outbox().put(telling.p(), List.of(row.alone(telling.now())));
  }

  /** Generates a link to be passed on manually. */
  public MadeLink made(InvitedPerson its, String name) {
    Secret secret = Secret.made();
    telling
        .tx()
        .openings()
        .invite(
            telling.p(),
            new PersonLinkRow(
                secret.hash(), its.person(), its.place(), telling.now(), its.until()));
    return new MadeLink(telling.p(), name, secret, its.until());
  }

  /**
   * Generates the link for an outbox row. Empty if the invitation was accepted, withdrawn,
   * superseded or has expired.
   */
  Optional<MadeLink> now(OutboxRow row) {
    return invited(row.person())
        .filter(its -> its.waits() && telling.now().isBefore(its.until()))
        .filter(its -> Long.toString(its.place()).equals(row.occurrence()))
        .map(its -> made(its, ""));
  }

  private Optional<InvitedPerson> invited(PersonId person) {
    PartnershipData.Journal journal =
        telling
            .data()
            .journal(Subject.ofPartnership(telling.p().value()), Ids.ofPartnership(telling.p()));
    return Engine.roster(journal.entries(), Instant.MAX).invitation(person);
  }
}
