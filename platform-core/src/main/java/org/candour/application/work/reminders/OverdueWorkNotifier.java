package org.candour.application.work.reminders;

import java.util.Comparator;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.DueItem;
import org.candour.application.messaging.mail.MailBatch;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.work.reminders.DueReminders.Due;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.ReviewStatus;

/** Notifies the additional recipients named by the policy that another party's work is overdue. */
record OverdueWorkNotifier(MailEnqueuer context, MailBatch batch) {
  private static final String AGENCY = "agency:";

  void notifyRecipients(Due<DueItem> due) {
    DueItem item = due.item();
    Reminder reminder = due.reminder();
    if (reminder.overdue()
        && !reminder.tells().isEmpty()
        && !item.row().responsibleParty().equals(JournalWriter.UNIT)) {
      LoadedCase loaded = context.load(item.subject());
      loaded
          .assessment()
          .review(item.row().review().orElse(ReviewType.OF_CASE))
          .ifPresent(review -> notifyRecipients(item, reminder, loaded, review));
    }
  }

  private void notifyRecipients(
      DueItem item, Reminder turn, LoadedCase loaded, ReviewStatus review) {
    batch.add(
        turn.tells().stream()
            .flatMap(
                owner ->
                    PeopleEngine.recipients(loaded.caseFile(), loaded.assessment(), review, owner)
                        .stream())
            .filter(
                person ->
                    !turn.ofThatAgency()
                        || representsOwningAgency(person, item.row().responsibleParty()))
            .distinct()
            .sorted(Comparator.comparing(PersonId::value))
            .toList(),
        MailKind.UNDONE,
        item.subject(),
        ReminderService.about(item.row()),
        ReminderService.occurrence(item.row().occurrence(), turn));
  }

  private boolean representsOwningAgency(PersonId person, String owes) {
    return owes.startsWith(AGENCY)
        && context.authority().represents(person, owes.substring(AGENCY.length()));
  }
}
