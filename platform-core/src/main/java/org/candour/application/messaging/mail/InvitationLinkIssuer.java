package org.candour.application.messaging.mail;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.tasks.Task;

/**
 * Issues the links with which invited people accept their invitations.
 *
 * <p>A link is generated when its email is rendered, so its secret is never stored. A retried email
 * gets a new link.
 */
public record InvitationLinkIssuer(MailEnqueuer context) {
  private static final String ABOUT = "invitation";
  private static final String REMINDER = ABOUT + "/reminder/";

  /** How long a link outlasts the returns that it asks for. */
  private static final Duration AFTER_DUE = Duration.ofDays(14);

  /** Enqueues the invitation as a separate, immediate email. */
  public void send(InvitedPerson invitedPerson) {
    enqueue(invitedPerson, ABOUT);
  }

  /** Sends another link to the same invitation, once for each key. Earlier links keep working. */
  public void sendAgain(InvitedPerson invitedPerson, String key) {
    enqueue(invitedPerson, ABOUT + "/" + key);
  }

  /**
   * Reminds those who were invited before the given time and could send this return, once for each
   * key.
   */
  public void remind(String caseId, Task task, String key, Instant invitedBefore) {
    String about =
        REMINDER
            + UUID.nameUUIDFromBytes((caseId + task.code() + key).getBytes(StandardCharsets.UTF_8));
    context
        .data()
        .contacts()
        .appointments()
        .getOrDefault(task.owner().agency().orElse(""), List.of())
        .stream()
        .map(Appointment::person)
        .filter(InvitedPerson::isProvisional)
        .distinct()
        .flatMap(person -> invited(person).stream())
        .filter(
            invitee ->
                invitee.since().isBefore(invitedBefore) && context.now().isBefore(invitee.until()))
        .filter(invitee -> new InviteeRequests(context, invitee).includes(caseId, task))
        .forEach(invitee -> enqueue(invitee, about));
  }

  static boolean isReminder(OutboxRow row) {
    return row.about().startsWith(REMINDER);
  }

  private void enqueue(InvitedPerson invitedPerson, String about) {
    OutboxRow row =
        context.row(
            invitedPerson.person(),
            MailKind.INVITED,
            Ids.ofPartnership(context.partnership()),
            about,
            Long.toString(invitedPerson.sequence()));
    context.put(List.of(row.unbatched(context.now())));
  }

  /** Generates a link to be passed on manually. */
  public IssuedInvitationLink issue(InvitedPerson invitedPerson, String name) {
    Secret secret = Secret.generate();
    context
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
        .map(invitedPerson -> issue(extendedForRequests(invitedPerson), ""));
  }

  private InvitedPerson extendedForRequests(InvitedPerson invitee) {
    return new InviteeRequests(context, invitee)
        .lastDue()
        .map(due -> invitee.extendedTo(due.plus(AFTER_DUE)))
        .orElse(invitee);
  }

  Optional<InvitedPerson> invited(PersonId person) {
    PartnershipData.StoredJournal journal = context.data().ownJournal();
    return new InvitationExpiry(context.partnership(), context.tx())
        .applyTo(PeopleEngine.roster(journal.entries(), Instant.MAX))
        .invitation(person);
  }
}
