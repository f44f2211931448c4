package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * One notification to a person, or to their webhook. Person, webhook, kind, subject, about and
 * occurrence together form its unique key.
 *
 * @param kind a code chosen by the caller
 * @param subject the case or body concerned
 * @param about the ids of the part concerned
 * @param occurrence distinguishes repeats of the same notification
 * @param mail the id of the email that carries it; empty until it is assigned to one
 * @param attempts the number of times it has been claimed for sending
 * @param failureCode the caller's code for the last failure; empty for none
 * @param endedAt when it was sent, failed permanently or was dropped
 * @param webhookId the webhook id; empty for an email
 * @param sender the user whose action queued it; empty if the service queued it by itself
 */
public record OutboxRow(
    String id,
    PersonId person,
    String kind,
    String subject,
    String about,
    String occurrence,
    Instant queuedAt,
    String mail,
    int attempts,
    State state,
    String failureCode,
    Instant nextAt,
    Optional<Instant> endedAt,
    String webhookId,
    Optional<PersonId> sender) {

  /** The delivery state. */
  public enum State {
    WAITING,
    SENT,
    /** Delivery failed and is not retried automatically. */
    FAILED,
    /** No longer relevant by the time it was due to be sent. */
    DROPPED
  }

  /** Creates a pending notification that is due now. */
  public static OutboxRow of(
      String id,
      PersonId person,
      String kind,
      String subject,
      String about,
      String occurrence,
      Instant now) {
    return new OutboxRow(
        id,
        person,
        kind,
        subject,
        about,
        occurrence,
        now,
        "",
        0,
        State.WAITING,
        "",
        now,
        Optional.empty(),
        "",
        Optional.empty());
  }

  /** Returns a copy that is sent as its own email, without batching. */
  public OutboxRow unbatched(Instant from) {
    return inMessage(id, attempts, from, webhookId);
  }

  /** Returns a copy that is delivered to a webhook, immediately and without batching. */
  public OutboxRow toWebhook(String webhookId) {
    return inMessage(id, attempts, nextAt, webhookId);
  }

  /** Returns a copy assigned to this email, with one more attempt counted. */
  public OutboxRow withAttempt(String mailId) {
    return inMessage(mailId, attempts + 1, nextAt, webhookId);
  }

  private OutboxRow inMessage(String mailId, int attempts, Instant nextAt, String webhookId) {
    return new OutboxRow(
        id,
        person,
        kind,
        subject,
        about,
        occurrence,
        queuedAt,
        mailId,
        attempts,
        state,
        failureCode,
        nextAt,
        endedAt,
        webhookId,
        sender);
  }

  OutboxRow sentBy(Optional<PersonId> user) {
    return new OutboxRow(
        id,
        person,
        kind,
        subject,
        about,
        occurrence,
        queuedAt,
        mail,
        attempts,
        state,
        failureCode,
        nextAt,
        endedAt,
        webhookId,
        user);
  }
}
