package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * The transactional outbox for emails and webhooks. Each notification is stored once. Methods that
 * deal with emails ignore webhook rows.
 */
public interface OutboxRepository {
  /** Adds notifications, skipping duplicates. */
  void put(PartnershipId partnership, List<OutboxRow> rows);

  /**
   * The cut-off times that decide when a person's notifications are batched into one email.
   *
   * @param now the current time, for claims and retries
   * @param quiet send if nothing has been added for the person since this time
   * @param longest or if a notification has been waiting since this time
   * @param daily for daily digest users, send if a notification has been waiting since this time
   */
  record Ready(Instant now, Instant quiet, Instant longest, Instant daily) {}

  /**
   * Claims one email until the given instant: one that is due, or else all pending notifications of
   * one person. Rows claimed by another worker are skipped.
   *
   * <p>Commit, send, then record the result. An expired claim passes to the next worker with the
   * same email id.
   */
  List<OutboxRow> claimMail(PartnershipId partnership, Ready ready, Instant until);

  /** Claims the oldest webhook delivery that is due, in the same way as {@link #claimMail}. */
  Optional<OutboxRow> claimWebhookDelivery(PartnershipId partnership, Instant now, Instant until);

  /** Suspends deliveries to a webhook until the given instant. */
  void pause(PartnershipId partnership, String webhookId, Instant until);

  /** Returns the pending notifications in one email, in order. */
  List<OutboxRow> of(PartnershipId partnership, String mail);

  /** Marks notifications as sent, permanently failed or dropped. */
  void end(
      PartnershipId partnership, List<String> ids, OutboxRow.State state, String why, Instant at);

  /** Does the same for every pending notification in one email or webhook message. */
  void endMessage(
      PartnershipId partnership, String mail, OutboxRow.State state, String why, Instant at);

  /** Stops all pending notifications from being sent automatically. */
  void hold(PartnershipId partnership, String why, Instant at);

  /** Schedules an email for retry from the given instant. */
  void retryLater(PartnershipId partnership, String mail, String why, Instant from);

  /**
   * Returns up to {@code maximum} email notifications that have failed, permanently or so far,
   * newest first.
   */
  List<OutboxRow> notSent(PartnershipId partnership, int maximum);

  /** Like {@link #notSent}, for webhook deliveries. */
  List<OutboxRow> undeliveredWebhooks(PartnershipId partnership, int maximum);

  /** Requeues a failed email. Returns false if there is none. */
  boolean requeue(PartnershipId partnership, String mail, Instant now);

  /** Returns the emails of a kind about one item, sent or not, in order. */
  List<OutboxRow> about(PartnershipId partnership, String kind, String subject, String about);

  /** Returns the sent notifications about a case or a body. */
  List<OutboxRow> sent(PartnershipId partnership, String subject);

  /**
   * Returns all notifications of a kind, in order, except those that ended with the given reason.
   */
  List<OutboxRow> ofKind(PartnershipId partnership, String kind, String excludedReason);

  /**
   * Deletes up to {@code maximum} sent or dropped notifications created before an instant, except
   * sent ones of the kind {@code retainedKind}. Those about a meeting stay until it is that old
   * too. Returns the number deleted.
   */
  int purge(PartnershipId partnership, Instant before, String retainedKind, int maximum);

  /** Returns all notifications since an instant, sent or not. */
  List<OutboxRow> since(PartnershipId partnership, Instant since);

  /** Returns whether a person receives a daily digest. */
  boolean hasDailyDigest(PartnershipId partnership, PersonId person);

  /** Turns a person's daily digest on or off. */
  void setDailyDigest(PartnershipId partnership, PersonId person, boolean daily);
}
