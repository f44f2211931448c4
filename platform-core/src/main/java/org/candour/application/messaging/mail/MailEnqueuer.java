package org.candour.application.messaging.mail;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Authority;

/**
 * Enqueues emails in the same transaction as the entry they report (transactional outbox). Only ids
 * are stored; {@link MailItemRenderer} renders the text at send time.
 *
 * @param sender the user who is acting; empty in a background job
 */
public record MailEnqueuer(
    PartnershipId partnership,
    Store.Tx tx,
    PartnershipData data,
    Instant now,
    Optional<PersonId> sender) {
  /** How long a person must have had no new notifications before their batch is sent. */
  static final Duration QUIET_PERIOD = Duration.ofMinutes(2);

  /** Creates one for work that no user is doing. */
  public MailEnqueuer(PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
    this(partnership, tx, data, now, Optional.empty());
  }

  public static MailEnqueuer of(RequestContext request) {
    return new MailEnqueuer(
        request.partnership(),
        request.tx(),
        request.data(),
        request.now(),
        Optional.of(request.person()));
  }

  public LocalDate today() {
    return LondonTime.dayOf(now);
  }

  /** Returns who is in the business unit, and who scrutinises, now. */
  public Authority authority() {
    return data.authorityAt(now);
  }

  public <R> R repository(Class<R> type) {
    return tx.repository(type);
  }

  public Optional<CaseRow> caseById(String id) {
    return tx.cases().byId(partnership, id);
  }

  public LoadedCase load(CaseRow row) {
    return data.cases().load(row, now);
  }

  public LoadedCase load(String caseId) {
    return data.cases().load(caseId, now);
  }

  /**
   * Returns the people who can be emailed. Always empty in a sandbox, whose users are demo users.
   */
  public Set<PersonId> reachablePeople() {
    return SandboxId.isSandbox(partnership) ? Set.of() : data.reachablePeople();
  }

  /**
   * Returns whether a task is assigned to the person or to anyone they cover for today. Does not
   * check access.
   */
  boolean isFor(PersonId person, Predicate<PersonId> isAssignee) {
    return isAssignee.test(person)
        || data.coveredBy(person, LondonTime.dayOf(now)).stream().anyMatch(isAssignee);
  }

  /**
   * Enqueues one notification for each person who has an email address.
   *
   * @param subject the id of the case or of the body's journal
   * @param about the ids of the item within the subject
   * @param occurrence a deduplication key that distinguishes repeats of the same item
   */
  public void enqueue(
      Collection<PersonId> people, MailKind kind, String subject, String about, String occurrence) {
    put(rows(people, kind, subject, about, occurrence));
  }

  /** Enqueues a task as its own email, which is sent immediately, even to digest users. */
  void enqueueUrgent(Collection<PersonId> people, String subject, String about) {
    put(
        rows(people, MailKind.YOURS, subject, about, "urgent").stream()
            .map(row -> row.unbatched(now))
            .toList());
  }

  List<OutboxRow> rows(
      Collection<PersonId> people, MailKind kind, String subject, String about, String occurrence) {
    return people.stream()
        .filter(reachablePeople()::contains)
        .distinct()
        .map(person -> row(person, kind, subject, about, occurrence))
        .map(row -> standaloneIfRequired(kind, row))
        .toList();
  }

  void put(List<OutboxRow> rows) {
    if (!rows.isEmpty()) {
      tx.repository(OutboxRepository.class).put(partnership, rows);
    }
  }

  /**
   * Gives meetings, papers and notices their own email. A notice is sent immediately, even to
   * digest users, because it counts from the time it was sent.
   */
  private OutboxRow standaloneIfRequired(MailKind kind, OutboxRow row) {
    return switch (kind) {
      case MEETING -> row.unbatched(now.plus(QUIET_PERIOD));
      case NOTICE, PAPERS -> row.unbatched(now);
      default -> row;
    };
  }

  OutboxRow row(PersonId person, MailKind kind, String subject, String about, String occurrence) {
    return OutboxRow.of(Ids.next(now), person, kind.code(), subject, about, occurrence, now)
        .sentBy(sender);
  }

  Optional<PersonRow> person(PersonId person) {
    return tx.appointments().people(partnership).stream()
        .filter(row -> row.person().equals(person))
        .findFirst();
  }

  public PartnershipTasks tasks() {
    return new PartnershipTasks(partnership(), tx(), now());
  }
}
