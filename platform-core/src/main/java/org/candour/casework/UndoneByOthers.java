package org.candour.casework;

import java.util.Comparator;
import org.candour.casework.mail.MailKind;
import org.candour.casework.mail.Telling;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.DueItem;
import org.candour.engine.Engine;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Authority;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.pathway.ReviewType;
import org.candour.tenancy.PersonId;

/** Notifies the additional recipients named by the policy that another party's work is overdue. */
record UndoneByOthers(Telling telling, LaddersToday ladders) {
  private static final String AGENCY = "agency:";

  void tell(DueItem item) {
    ladders
        .turn(item)
        .filter(turn -> turn.overdue() && !turn.tells().isEmpty())
        .ifPresent(
            turn -> {
              PartnershipData.Loaded its = telling.data().caseFile(item.subject(), telling.now());
              its.assessment()
                  .review(item.row().review().orElse(ReviewType.OF_CASE))
                  .ifPresent(review -> tell(item, turn, its, review));
            });
  }

  private void tell(
      DueItem item, Reminder turn, PartnershipData.Loaded its, ReviewStanding review) {
    telling.tell(
        turn.tells().stream()
            .flatMap(who -> Engine.told(its.caseFile(), its.assessment(), review, who).stream())
            .filter(person -> !turn.ofThatAgency() || isOfIt(person, item.row().owes()))
            .distinct()
            .sorted(Comparator.comparing(PersonId::value))
            .toList(),
        MailKind.UNDONE,
        item.subject(),
        Reminders.about(item.row()),
        Reminders.occurrence(item.row().occurrence(), turn));
  }

  private boolean isOfIt(PersonId person, String owes) {
    return owes.startsWith(AGENCY)
        && Authority.at(telling.now(), telling.data().history(), telling.data().appointments())
            .speaksFor(person, owes.substring(AGENCY.length()));
  }
}
