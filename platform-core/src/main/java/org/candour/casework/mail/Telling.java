package org.candour.casework.mail;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.casework.store.Store;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.opening.SandboxId;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Enqueues emails in the same transaction as the entry they report (transactional outbox). Only ids
 * are stored; {@link MailLines} renders the text at send time.
 */
public record Telling(PartnershipId p, Store.Tx tx, PartnershipData data, Instant now) {
  /** How long a person must have had no new notifications before their batch is sent. */
  static final Duration QUIET = Duration.ofMinutes(2);

  public static Telling of(Request request) {
    return new Telling(request.partnership(), request.tx(), request.data(), request.now());
  }

  /**
   * Returns the people who can be emailed. Always empty in a sandbox, whose users are demo users.
   */
  public Set<PersonId> reached() {
    return SandboxId.is(p) ? Set.of() : data.reached();
  }

  /**
   * Returns whether a task is assigned to the person or to anyone they cover for today. Does not
   * check access.
   */
  boolean isFor(PersonId person, Predicate<PersonId> theirs) {
    return theirs.test(person)
        || data.coveredBy(person, Civil.dayOf(now)).stream().anyMatch(theirs);
  }

  /**
   * Enqueues one notification for each person who has an email address.
   *
   * @param subject the id of the case or of the body's journal
   * @param about the ids of the item within the subject
   * @param occurrence a deduplication key that distinguishes repeats of the same item
   */
  public void tell(
      Collection<PersonId> people, MailKind kind, String subject, String about, String occurrence) {
    List<OutboxRow> rows =
        people.stream()
            .filter(reached()::contains)
            .distinct()
            .map(
                person ->
                    OutboxRow.of(
                        Ids.next(now), person, kind.code(), subject, about, occurrence, now))
            .map(row -> alone(kind, row))
            .toList();
    if (!rows.isEmpty()) {
      tx.outbox().put(p, rows);
    }
  }

  /**
   * Gives meetings and notices their own email. A notice is sent immediately, even to digest users,
   * because it counts from the time it was sent.
   */
  private OutboxRow alone(MailKind kind, OutboxRow row) {
    return switch (kind) {
      case MEETING -> row.alone(now.plus(QUIET));
      case NOTICE -> row.alone(now);
      default -> row;
    };
  }
}
