package org.candour.application.work.reminders;

import java.util.Comparator;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.DueItem;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Authority;

/** Notifies the additional recipients named by the policy that another party's work is overdue. */
record OverdueWorkNotifier(MailEnqueuer context, DueReminderCalculator schedules) {
  private static final String AGENCY = "agency:";

  void notifyRecipients(DueItem item) {
    schedules
        .dueReminder(item)
        .filter(turn -> turn.overdue() && !turn.tells().isEmpty())
        .ifPresent(
            turn -> {
              LoadedCase loaded = context.data().cases().load(item.subject(), context.now());
              loaded
                  .assessment()
                  .review(item.row().review().orElse(ReviewType.OF_CASE))
                  .ifPresent(review -> notifyRecipients(item, turn, loaded, review));
            });
  }

  private void notifyRecipients(
      DueItem item, Reminder turn, LoadedCase loaded, ReviewStatus review) {
    context.enqueue(
        turn.tells().stream()
            .flatMap(
                owner ->
                    Engine.recipients(loaded.caseFile(), loaded.assessment(), review, owner)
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
        && Authority.at(context.now(), context.data().history(), context.data().appointments())
            .represents(person, owes.substring(AGENCY.length()));
  }
}
