package org.candour.casework.store.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * The transactional outbox for emails and webhooks. Each notification is stored once. Methods that
 * deal with emails ignore webhook rows.
 */
public interface Outbox {
  /** Adds notifications, skipping duplicates. */
  void put(PartnershipId p, List<OutboxRow> rows);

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
  List<OutboxRow> take(PartnershipId p, Ready ready, Instant until);

  /** Claims the oldest webhook delivery that is due, in the same way as {@link #take}. */
  Optional<OutboxRow> takeForProgram(PartnershipId p, Instant now, Instant until);

  /** Suspends deliveries to a webhook until the given instant. */
  void pause(PartnershipId p, String callback, Instant until);

  /** Returns the pending notifications in one email, in order. */
  List<OutboxRow> of(PartnershipId p, String mail);

  /** Marks notifications as sent, permanently failed or dropped. */
  void end(PartnershipId p, List<String> ids, OutboxRow.State how, String why, Instant at);

  /** Stops all pending notifications from being sent automatically. */
  void hold(PartnershipId p, String why, Instant at);

  /** Schedules an email for retry from the given instant. */
  void later(PartnershipId p, String mail, String why, Instant from);

  /**
   * Returns up to {@code most} email notifications that have failed, permanently or so far, newest
   * first.
   */
  List<OutboxRow> notSent(PartnershipId p, int most);

  /** Like {@link #notSent}, for webhook deliveries. */
  List<OutboxRow> notToldPrograms(PartnershipId p, int most);

  /** Requeues a failed email. Returns false if there is none. */
  boolean again(PartnershipId p, String mail, Instant now);

  /** Returns the sent notifications about a case or a body. */
  List<OutboxRow> sent(PartnershipId p, String subject);

  /**
   * Returns all notifications of a kind, in order, except those that ended with the given reason.
   */
  List<OutboxRow> ofKind(PartnershipId p, String kind, String without);

  /**
   * Deletes up to {@code most} sent or dropped notifications created before an instant, except sent
   * ones of the kind {@code but}. Returns the number deleted.
   */
  int forget(PartnershipId p, Instant before, String but, int most);

  /** Returns all notifications since an instant, sent or not. */
  List<OutboxRow> since(PartnershipId p, Instant since);

  /** Returns whether a person receives a daily digest. */
  boolean daily(PartnershipId p, PersonId person);

  /** Turns a person's daily digest on or off. */
  void choose(PartnershipId p, PersonId person, boolean daily);
}
