package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports an additional recipient of a reminder who cannot be notified, or who is reminded anyway.
 */
final class ReminderRecipientCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, Violations found) {
    recipients(framework, framework.reminders(), found);
    SemanticChecks.StepCheck.super.check(framework, found);
  }

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    review.mails(step.id()).reminders().ifPresent(own -> recipients(framework, own, found));
  }

  private static void recipients(Framework framework, ReminderSchedule schedule, Violations found) {
    for (int i = 0; i < schedule.reminders().size(); i++) {
      List<String> keys = List.of("rungs[" + i + "].tells", "rungs.tells", "rungs");
      schedule.reminders().get(i).tells().stream()
          .flatMap(owner -> findProblem(framework, owner).stream())
          .forEach(why -> found.in("reminders").atFirst(keys, Kind.NOBODY_OWNS, why));
    }
  }

  private static Optional<String> findProblem(Framework framework, Owner owner) {
    if (owner instanceof Owner.Outside) {
      return Optional.of("“" + owner.name() + "” does not use this service, so cannot be reminded");
    }
    return owner instanceof Owner.ByAgency
        ? Optional.of("the person responsible is always reminded")
        : UnfillableOwnerCheck.unfillableReason(framework, owner);
  }
}
