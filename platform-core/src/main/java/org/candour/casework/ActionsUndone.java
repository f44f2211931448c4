package org.candour.casework;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.actions.ActionDoor;
import org.candour.casework.mail.ActionsToTell;
import org.candour.casework.mail.MailKind;
import org.candour.casework.mail.Telling;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.casework.store.actions.ActionItem;
import org.candour.engine.Engine;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.involved.ActionOwners;
import org.candour.engine.involved.PassedOn;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Authority;
import org.candour.pathway.Owner;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Notifies the people that the policy names, other than the owner, of an overdue action. Those to
 * whom the plan is passed on are notified once, and any additional reminder recipients at each
 * reminder.
 */
record ActionsUndone(Telling telling, LaddersToday ladders) {

  void tell(Request request) {
    for (ActionItem item :
        new ActionDoor(request).list(ActionFilter.open().before(Civil.dayOf(telling.now())))) {
      ladders
          .turn(ladders.whole(), item.row().by())
          .filter(Reminder::overdue)
          .ifPresent(turn -> tell(item, turn));
    }
  }

  private void tell(ActionItem item, Reminder turn) {
    PartnershipData.Loaded its = telling.data().caseFile(item.row().caseId(), telling.now());
    its.assessment()
        .plan()
        .action(item.row().action())
        .ifPresent(
            action ->
                its.assessment()
                    .review(action.review())
                    .ifPresent(review -> tell(item, turn, its, review, action)));
  }

  private void tell(
      ActionItem item,
      Reminder turn,
      PartnershipData.Loaded its,
      ReviewStanding review,
      ActionStanding action) {
    Authority authority =
        Authority.at(telling.now(), telling.data().history(), telling.data().appointments());
    ActionOwners owners = ActionOwners.of(its.caseFile(), authority);
    String day = item.row().by().toString();
    Set<PersonId> passedOn =
        people(new PassedOn(review, its.assessment().plan()).whom(action), its, review);
    Set<PersonId> besides = people(turn.tells(), its, review);
    besides.removeIf(
        person -> turn.ofThatAgency() && !authority.speaksFor(person, action.agency()));
    passedOn.removeIf(person -> owners.has(person, action));
    besides.removeIf(person -> owners.has(person, action));
    tell(passedOn, item, day);
    tell(besides, item, Reminders.occurrence(day, turn));
  }

  private static Set<PersonId> people(
      Collection<Owner> told, PartnershipData.Loaded its, ReviewStanding review) {
    return told.stream()
        .flatMap(who -> Engine.told(its.caseFile(), its.assessment(), review, who).stream())
        .collect(Collectors.toSet());
  }

  private void tell(Set<PersonId> people, ActionItem item, String occurrence) {
    telling.tell(
        people.stream().sorted(Comparator.comparing(PersonId::value)).toList(),
        MailKind.UNDONE,
        item.row().caseId(),
        ActionsToTell.about(item.row().action()),
        occurrence);
  }
}
