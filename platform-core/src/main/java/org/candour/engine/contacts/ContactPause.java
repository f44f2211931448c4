package org.candour.engine.contacts;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Journal;

/**
 * A request not to approach the family. It covers relatives and living subjects, but not
 * practitioners. It moves no deadline, and lasts until the business unit ends it.
 *
 * @param askedBy empty if it has been erased, or was lost in a restore
 */
public record ContactPause(LocalDate since, LocalDate checkOn, Optional<String> askedBy) {
  public static final String HEADING = "Do not approach the family";

  /** Returns the open pause, if the entries given show one. */
  public static Optional<ContactPause> in(Journal journal) {
    Optional<ContactPause> open = Optional.empty();
    for (ContactEvent event : journal.active(ContactEvent.class).toList()) {
      if (event instanceof ContactEvent.ContactPaused paused) {
        // A pause that a restore repeats has no wording of its own.
        Value given = paused.answers().get(ContactFields.PAUSE_ASKED_BY);
        Optional<String> askedBy =
            given == null ? open.flatMap(ContactPause::askedBy) : given.asText();
        open = Optional.of(new ContactPause(paused.since(), paused.checkOn(), askedBy));
      } else if (event instanceof ContactEvent.ContactResumed) {
        open = Optional.empty();
      }
    }
    return open;
  }

  /** Whether a step is nothing but contact with the family, so that a pause holds all of it. */
  public static boolean covers(Step step) {
    return step.items().isFor(StepItems.ForEach.FAMILY_MEMBER)
        || step.items().isFor(StepItems.ForEach.PROMISE)
        || (step instanceof Step.Obligation duty
            && duty.recipients().equals(List.of(Owner.Outside.FAMILY)));
  }

  /** Whether a step reaches the family, if only as one of a notice's recipients. */
  public static boolean concerns(Step step) {
    return covers(step)
        || (step instanceof Step.Obligation duty
            && duty.recipients().contains(Owner.Outside.FAMILY));
  }

  /** Asks for a reason for a step that is done on a day when contact was paused. */
  public static Optional<Reason> against(Step step, LocalDate day, Journal journal) {
    return Optional.of(step)
        .filter(ContactPause::covers)
        .flatMap(covered -> in(journal))
        .filter(pause -> !day.isBefore(pause.since()))
        .map(
            pause ->
                Reason.of(
                        step.rule().at(Enforcement.REFUSE_UNLESS_REASON),
                        "Contact with the family has been paused since "
                            + LondonTime.format(pause.since())
                            + ".")
                    .withRemedy("Wait until the business unit ends the pause."));
  }
}
