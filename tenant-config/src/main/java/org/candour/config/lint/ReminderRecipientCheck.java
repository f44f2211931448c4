package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule;

/**
 * Reports an additional recipient of a reminder who cannot be notified, or who is reminded anyway.
 */
final class ReminderRecipientCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return Stream.concat(
        in(framework, framework.reminders(), "reminders"),
        StepTraversal.each(
            framework,
            (review, step) ->
                review.mails(step.id()).reminders().stream()
                    .flatMap(
                        schedule ->
                            in(
                                framework,
                                schedule,
                                StepTraversal.path(review, step) + ".reminders"))));
  }

  private static Stream<Violation> in(Framework framework, ReminderSchedule schedule, String path) {
    return IntStream.range(0, schedule.reminders().size())
        .boxed()
        .flatMap(
            i ->
                schedule.reminders().get(i).tells().stream()
                    .flatMap(owner -> findProblem(framework, owner).stream())
                    .map(
                        why ->
                            new Violation(
                                List.of(
                                    path + ".rungs[" + i + "].tells",
                                    path + ".rungs.tells",
                                    path + ".rungs",
                                    path),
                                Kind.NOBODY_OWNS,
                                List.of(why))));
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
