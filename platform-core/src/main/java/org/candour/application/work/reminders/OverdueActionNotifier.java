package org.candour.application.work.reminders;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.messaging.mail.ActionNotifier;
import org.candour.application.messaging.mail.MailBatch;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.work.reminders.DueReminders.Due;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.participants.ActionDissemination;
import org.candour.engine.validation.Authority;

/**
 * Notifies the people that the policy names, other than the owner, of an overdue action. Those to
 * whom the plan is passed on are notified once, and any additional reminder recipients at each
 * reminder.
 */
record OverdueActionNotifier(MailEnqueuer context, MailBatch batch) {

  void notifyRecipients(Due<ActionRow> due) {
    if (due.reminder().overdue() && (!due.reminder().tells().isEmpty() || passesPlansOn())) {
      notifyRecipients(due.item(), due.reminder());
    }
  }

  /** Whether any duty in the policy has recipients. If none has, no case need be loaded. */
  private boolean passesPlansOn() {
    return context.data().history().versions().stream()
        .flatMap(version -> version.pathways().stream())
        .flatMap(type -> type.steps().stream())
        .anyMatch(step -> step instanceof Step.Obligation duty && !duty.recipients().isEmpty());
  }

  private void notifyRecipients(ActionRow item, Reminder reminder) {
    LoadedCase loaded = context.load(item.caseId());
    loaded
        .assessment()
        .plan()
        .action(item.action())
        .ifPresent(
            action ->
                loaded
                    .assessment()
                    .review(action.review())
                    .ifPresent(review -> notifyRecipients(item, reminder, loaded, review, action)));
  }

  private void notifyRecipients(
      ActionRow item,
      Reminder reminder,
      LoadedCase loaded,
      ReviewStatus review,
      ActionStatus action) {
    Authority authority = context.authority();
    ActionOwners owners = ActionOwners.of(loaded.caseFile(), authority);
    String day = item.by().toString();
    Set<PersonId> passedOn =
        resolveRecipients(
            new ActionDissemination(review, loaded.assessment().plan()).recipientsOf(action),
            loaded,
            review);
    Set<PersonId> additional = resolveRecipients(reminder.tells(), loaded, review);
    additional.removeIf(
        person -> reminder.ofThatAgency() && !authority.represents(person, action.agency()));
    passedOn.removeIf(person -> owners.includes(person, action));
    additional.removeIf(person -> owners.includes(person, action));
    notifyRecipients(passedOn, item, day);
    notifyRecipients(additional, item, ReminderService.occurrence(day, reminder));
  }

  private static Set<PersonId> resolveRecipients(
      Collection<Owner> recipients, LoadedCase loaded, ReviewStatus review) {
    return recipients.stream()
        .flatMap(
            owner ->
                PeopleEngine.recipients(loaded.caseFile(), loaded.assessment(), review, owner)
                    .stream())
        .collect(Collectors.toSet());
  }

  private void notifyRecipients(Set<PersonId> people, ActionRow item, String occurrence) {
    batch.add(
        people.stream().sorted(Comparator.comparing(PersonId::value)).toList(),
        MailKind.UNDONE,
        item.caseId(),
        ActionNotifier.outboxKey(item.action()),
        occurrence);
  }
}
