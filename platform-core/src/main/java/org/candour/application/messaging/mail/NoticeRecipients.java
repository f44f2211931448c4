package org.candour.application.messaging.mail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * The recipients of a notice. The notice is given once all of them have been notified, by email or
 * otherwise.
 *
 * @param alreadyNotified those already emailed since the event being notified
 * @param to those who can be emailed and have not been
 * @param without those not yet notified who have no work email address
 * @param others the names of recipients that have no user in the partnership to receive the notice
 */
public record NoticeRecipients(
    Set<PersonId> alreadyNotified, Set<PersonId> to, Set<PersonId> without, List<String> others) {

  /** Resolves the recipients from the current state of a case. */
  public static NoticeRecipients of(
      MailEnqueuer context,
      String caseId,
      CaseFile caseFile,
      Assessment assessment,
      ReviewStatus review,
      Step.Obligation duty) {
    Comparator<PersonId> byId = Comparator.comparing(PersonId::value);
    Set<PersonId> alreadyNotified = new TreeSet<>(byId);
    deliveredByMail(context, caseId, sent(caseFile, assessment, review, duty))
        .forEach(alreadyNotified::add);
    Set<PersonId> reached = context.reachablePeople();
    Set<PersonId> to = new TreeSet<>(byId);
    Set<PersonId> without = new TreeSet<>(byId);
    List<String> others = new ArrayList<>();
    PeopleEngine.notifiedBy(caseFile, assessment, review, duty).stream()
        .filter(person -> !alreadyNotified.contains(person))
        .forEach(person -> (reached.contains(person) ? to : without).add(person));
    for (Owner owner : duty.recipients()) {
      if (new ReferrerNoticeNotifier(context)
          .address(caseFile, assessment, review, owner)
          .isEmpty()) {
        others.addAll(PeopleEngine.unreachableRecipients(caseFile, assessment, review, owner));
      } else if (!alreadyNotified.contains(PersonId.REFERRER)) {
        to.add(PersonId.REFERRER);
      }
    }
    others.addAll(PeopleEngine.unreachableActionOwners(caseFile, assessment, review, duty));
    return new NoticeRecipients(alreadyNotified, to, without, others.stream().distinct().toList());
  }

  /**
   * Uses the outbox, because an entry lists only the intended recipients, not the actual
   * deliveries.
   */
  private static Stream<PersonId> deliveredByMail(
      MailEnqueuer context, String caseId, List<KnownEntry> sent) {
    Set<String> places =
        sent.stream().map(entry -> Long.toString(entry.sequence())).collect(Collectors.toSet());
    return places.isEmpty()
        ? Stream.empty()
        : context.repository(OutboxRepository.class).sent(context.partnership(), caseId).stream()
            .filter(row -> row.kind().equals(MailKind.NOTICE.code()))
            .filter(row -> places.contains(row.occurrence()))
            .map(ReferrerNoticeNotifier::recipient);
  }

  /**
   * Returns the entries that sent the notice since the event being notified and since it was last
   * given. A new decision is notified to everyone again.
   */
  static List<KnownEntry> sent(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Step.Obligation duty) {
    List<KnownEntry> entries =
        new CaseJournalIndex(assessment.knownAt(), caseFile)
            .review(review.review())
            .map(all -> all.reopened(review.type()).of(duty.id()))
            .orElse(List.of());
    long since =
        Stream.concat(
                entries.stream()
                    .filter(entry -> entry.event() instanceof StepDone)
                    .map(KnownEntry::sequence),
                review.steps().stream()
                    .filter(step -> leadsTo(step, duty, review.type()))
                    .flatMap(step -> step.sequence().stream()))
            .max(Comparator.naturalOrder())
            .orElse(0L);
    return entries.stream()
        .filter(entry -> entry.event() instanceof NoticeSent && entry.sequence() > since)
        .toList();
  }

  /**
   * Returns whether the step leads to the notice. Additions to agency returns do not require a new
   * notice.
   */
  private static boolean leadsTo(StepStatus step, Step.Obligation duty, ReviewType type) {
    return !(step.step().owner() instanceof Owner.ByAgency)
        && !step.step().id().equals(duty.id())
        && type.from(step.step().id()).contains(duty.id());
  }

  /** Returns all email recipients, whether or not their email has been delivered. */
  Set<PersonId> byMail() {
    return Stream.concat(alreadyNotified.stream(), to.stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns whether every recipient has been notified. */
  public boolean allNotified() {
    return to.isEmpty() && without.isEmpty() && others.isEmpty();
  }
}
