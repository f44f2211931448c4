package org.candour.application.records.audittrail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.LoggedProtection;
import org.candour.application.common.journal.Protection;
import org.candour.application.common.journal.Remainder;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralRedaction;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.LostPeriod;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.common.store.webhooks.WebhookRepository;
import org.candour.application.common.store.webhooks.WebhookRow;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.InvitationEnded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CommissionEvent.ReviewerAppointed;
import org.candour.domain.journal.CommissionEvent.ReviewerRemoved;
import org.candour.domain.journal.ContactEvent.ContactDetailsRecorded;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent.FamilyMemberChanged;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicReferralEvent.PublicReferralHandled;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.ReturnEvent.ReturnRestricted;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.WebhookEvent.WebhookSwitched;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.retention.RetentionStatus;

/**
 * Appends lost protections to one restored journal, in the service's name.
 *
 * <p>It never opens anything that the backup had closed. It leaves out a protection of something
 * that the backup lacks, because that id may be given to something else.
 */
final class ProtectionRepeater {
  private static final Value REASON =
      new Value.Text("Applied again after a restore from a backup. The original wording was lost.");

  /** The events whose withdrawal closes something. */
  private static final Set<Class<?>> OPENINGS =
      Set.of(
          Appointed.class,
          RepresentativeAdded.class,
          AccessGranted.class,
          ConflictEnded.class,
          HoldLifted.class);

  private final ServiceEntries entries;
  private final PartnershipId partnership;
  private final Store.Tx tx;
  private final JournalSubject subject;
  private final String id;
  private final PartnershipData.StoredJournal before;
  private final List<JournalEvent> repeated = new ArrayList<>();
  private final Set<LostPeriod.Item> items = new HashSet<>();

  ProtectionRepeater(ServiceEntries entries, JournalSubject subject, String id) {
    this.entries = entries;
    this.partnership = entries.partnership();
    this.tx = entries.tx();
    this.subject = subject;
    this.id = id;
    this.before = entries.data().journal(subject, id);
  }

  /** Returns what the business unit should be told. */
  Set<LostPeriod.Item> repeat(List<LoggedProtection> lost, Predicate<LoggedProtection> isCopy) {
    List<JournalEvent> originals = new ArrayList<>();
    for (LoggedProtection line : lost) {
      JournalEvent event = line.protection().event();
      int start = repeated.size();
      add(event);
      if (Protection.COPIED_KINDS.contains(StoredNames.of(event.getClass()))
          && !isCopy.test(line)) {
        List<JournalEvent> added = repeated.subList(start, repeated.size());
        originals.addAll(added);
        added.clear();
      }
    }
    repeated.addAll(sourcesOfCopies(lost));
    if (!repeated.isEmpty()) {
      entries.append(subject, id, before, repeated);
    }
    if (!originals.isEmpty()) {
      entries.append(subject, id, entries.data().journal(subject, id), originals, Actor.RESTORE);
    }
    if (!repeated.isEmpty() || !originals.isEmpty()) {
      reproject();
      listCase(LostPeriod.Kind.PROTECTED_AGAIN);
    }
    return items;
  }

  /** A source is recorded again only beside its copy. */
  private List<JournalEvent> sourcesOfCopies(List<LoggedProtection> lost) {
    Set<ProtectionKey> copied = new HashSet<>();
    for (JournalEvent event : repeated) {
      if (event instanceof ConflictDeclared conflict) {
        copied.add(ProtectionKey.conflict(conflict.person()));
      }
      WarnedAddresses.memberOf(event)
          .ifPresent(
              member ->
                  PersonMarks.DETAILS.stream()
                      .filter(event.answers()::containsKey)
                      .forEach(
                          detail -> {
                            copied.add(PersonMarks.key(detail, member));
                            copied.add(ProtectionKey.address(member));
                          }));
    }
    return lost.stream()
        .map(line -> line.protection().event())
        .filter(
            event -> event instanceof ProtectionCarried copy && copied.contains(copy.protection()))
        .toList();
  }

  private void add(JournalEvent event) {
    if (event instanceof ProtectionCarried) {
      return;
    }
    if (event instanceof Corrected withdrawal) {
      withdraw(withdrawal);
    } else if (event instanceof PublicReferralHandled referral) {
      handleReferral(referral);
    } else if (event instanceof PublicReferralEvent.ReferralConflictRecorded conflict) {
      closeReferral(conflict);
    } else if (event instanceof WebhookSwitched webhook) {
      endWebhook(webhook.webhook());
    } else if (event instanceof PublicReferralEvent.PublicReferralRedacted redaction) {
      redactReferral(redaction);
    } else if (!hasTarget(event)) {
      listCase(LostPeriod.Kind.PROTECTION_TO_REPEAT);
    } else if (event instanceof ReturnRestricted restriction) {
      restrict(restriction);
    } else if (event instanceof FamilyMemberChanged
        || event.answers().containsKey(ContactFields.SUSPECTED)
        || event.answers().containsKey(FamilyFields.HIDE_ADDRESS)) {
      repeated.add(event);
    } else if (event instanceof ContactDetailsRecorded details) {
      warn(details);
    } else if (event instanceof InvitationEnded guest) {
      uninvite(guest);
    } else {
      repeated.add(withReason(event));
    }
  }

  private static JournalEvent withReason(JournalEvent event) {
    return event.withAnswers(Map.of(RetentionEvent.REASON, REASON));
  }

  private boolean hasTarget(JournalEvent event) {
    if (event instanceof ConflictDeclared conflict) {
      return entries.data().names().containsKey(conflict.person().value());
    }
    if (event instanceof ReturnRestricted restriction) {
      return has(ReviewOpened.class, opened -> opened.review().equals(restriction.review()));
    }
    if (event instanceof FamilyMemberChanged changed) {
      return isInFamily(changed.member());
    }
    if (event instanceof ContactDetailsRecorded details) {
      return isInFamily(details.member())
          || has(ContactDetailsRecorded.class, known -> known.member().equals(details.member()));
    }
    if (event instanceof AppointmentEnded ended) {
      return has(Appointed.class, made -> made.appointment().equals(ended.appointment()));
    }
    if (event instanceof ReviewerRemoved removed) {
      return has(ReviewerAppointed.class, made -> made.appointment().equals(removed.appointment()));
    }
    if (event instanceof InvitationWithdrawn withdrawn) {
      return people().roster().invited().containsKey(withdrawn.person());
    }
    if (event instanceof InterestDeclared interest) {
      return isListed(interest.meeting(), interest.item());
    }
    if (event instanceof InvitationEnded guest) {
      return isListed(guest.meeting(), guest.item());
    }
    if (event instanceof HoldPlaced hold) {
      return hold.meeting()
              .map(meeting -> has(MeetingCalled.class, called -> called.meeting().equals(meeting)))
              .orElse(true)
          && hold.person().map(person -> people().roster().knows(person)).orElse(true);
    }
    return true;
  }

  private <E> boolean has(Class<E> kind, Predicate<E> test) {
    return before.entries().active(kind).anyMatch(test);
  }

  private boolean isInFamily(String member) {
    return Family.of(before.entries(), Instant.MAX).member(member).isPresent();
  }

  private boolean isListed(String meeting, String item) {
    return has(
        ItemListed.class, listed -> listed.meeting().equals(meeting) && listed.item().equals(item));
  }

  private void withdraw(Corrected withdrawal) {
    if (before
        .entries()
        .active()
        .anyMatch(
            known ->
                known.sequence() == withdrawal.sequence()
                    && OPENINGS.contains(known.event().getClass()))) {
      repeated.add(
          withdrawal.withAnswers(
              Map.of(Corrected.WITHDRAWN, new Value.YesNo(true), RetentionEvent.REASON, REASON)));
    }
  }

  /** A restriction replaces the one before it, so it takes in the backup's. */
  private void restrict(ReturnRestricted lost) {
    Set<String> questions = new HashSet<>(lost.questions());
    Set<Long> files = new HashSet<>(lost.files());
    if (files.removeIf(file -> file > before.entries().size())) {
      listCase(LostPeriod.Kind.PROTECTION_TO_REPEAT);
    }
    inBackup(lost)
        .map(kept -> (ReturnRestricted) kept.event())
        .ifPresent(
            kept -> {
              questions.addAll(kept.questions());
              files.addAll(kept.files());
            });
    repeated.add(new ReturnRestricted(lost.review(), lost.step(), lost.agency(), questions, files));
  }

  /** The log has no wording, so any that the backup has is better kept. */
  private void warn(ContactDetailsRecorded lost) {
    listCase(LostPeriod.Kind.PROTECTION_TO_REPEAT);
    if (inBackup(lost).isEmpty()) {
      lost.answers()
          .keySet()
          .forEach(field -> repeated.add(lost.withAnswers(Map.of(field, REASON))));
    } else if (lost.answers().containsKey(ContactFields.SAFETY_WARNING)
        && !new PersonMarks(before.entries(), lost.member()).has(FamilyFields.HIDE_ADDRESS)) {
      // The lost warning may have cleared the backup's answer that the address is safe.
      repeated.add(lost.withAnswers(Map.of(FamilyFields.HIDE_ADDRESS, new Value.YesNo(true))));
    }
  }

  /** Returns the protection in force in the backup that a lost one replaced. */
  private Optional<Protection> inBackup(JournalEvent lost) {
    List<Object> key = Protection.in(lost).get(0).key();
    return before
        .entries()
        .active(lost.getClass())
        .flatMap(event -> Protection.in(event).stream())
        .filter(kept -> kept.key().equals(key))
        .reduce((earlier, later) -> later)
        .filter(kept -> !kept.lifted());
  }

  private void uninvite(InvitationEnded guest) {
    repeated.add(guest);
    tx.meetings()
        .uninvite(partnership, subject.id(), guest.meeting(), guest.item(), guest.person());
  }

  private void handleReferral(PublicReferralHandled lost) {
    PublicReferralRepository referrals = tx.repository(PublicReferralRepository.class);
    if (referrals.find(partnership, lost.reference()).isEmpty()) {
      return;
    }
    if (lost.handling() == PublicReferralEvent.Handling.HOLD_PLACED) {
      referrals.hold(partnership, lost.reference(), true);
      repeated.add(withReason(lost));
    } else {
      items.add(new LostPeriod.Item(LostPeriod.Kind.REFERRAL_WAITING, lost.reference()));
    }
  }

  private void closeReferral(PublicReferralEvent.ReferralConflictRecorded lost) {
    if (tx.repository(PublicReferralRepository.class)
            .find(partnership, lost.reference())
            .isPresent()
        && entries.data().names().containsKey(lost.person().value())) {
      tx.repository(ReferralAccessRepository.class)
          .setConflict(partnership, lost.reference(), lost.person(), true);
      repeated.add(lost);
    }
  }

  private void endWebhook(String webhook) {
    WebhookRepository webhooks = tx.repository(WebhookRepository.class);
    for (WebhookRow row : webhooks.all(partnership)) {
      if (row.id().equals(webhook) && row.ended().isEmpty()) {
        webhooks.put(partnership, row.endedAt(entries.now()));
        repeated.add(new WebhookSwitched(webhook, row.server(), row.kinds(), false));
      }
    }
  }

  /** An answer for which the log has no positions is erased whole. */
  private void redactReferral(PublicReferralEvent.PublicReferralRedacted lost) {
    PublicReferralRepository referrals = tx.repository(PublicReferralRepository.class);
    referrals
        .content(partnership, lost.reference())
        .ifPresent(
            content -> {
              new ReferralRedaction(
                      content,
                      answer ->
                          lost.places().contains(answer.place())
                              ? Remainder.of(
                                  answer.value(), lost.kept().getOrDefault(answer.place(), ""))
                              : answer.value())
                  .save(referrals, partnership, lost.reference());
              repeated.add(lost);
            });
  }

  private void reproject() {
    if (subject.kind() == JournalSubject.Kind.PARTNERSHIP) {
      people().reproject(before);
    } else if (subject.kind() == JournalSubject.Kind.CASE) {
      PartnershipData.StoredJournal after = entries.data().journal(subject, id);
      entries.reproject(id, after);
      new ReferralMatcher(new ReferralSource(partnership, tx, entries.data(), entries.now()))
          .matchCase(id);
      if (RetentionStatus.hold(after.entries()).isPresent()) {
        tx.cases().updateRetention(partnership, id, true, has(RetentionEnded.class, ended -> true));
      }
    }
  }

  private void listCase(LostPeriod.Kind kind) {
    tx.cases()
        .byId(partnership, id)
        .ifPresent(row -> items.add(new LostPeriod.Item(kind, row.reference())));
  }

  private PartnershipJournal people() {
    return new PartnershipJournal(partnership, tx, entries.data(), entries.now());
  }
}
