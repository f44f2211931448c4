package org.candour.config.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.check.Checks.Found;
import org.candour.config.defect.Defect.Kind;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.ReminderLadder;

/**
 * Reports an additional recipient of a reminder who cannot be notified, or who is reminded anyway.
 */
final class NobodyTold implements Checks.Check {
  @Override
  public Stream<Found> of(Framework framework) {
    return Stream.concat(
        in(framework, framework.reminders(), "reminders"),
        EveryStep.each(
            framework,
            (review, step) ->
                review.mails(step.id()).reminders().stream()
                    .flatMap(
                        ladder ->
                            in(framework, ladder, EveryStep.path(review, step) + ".reminders"))));
  }

  private static Stream<Found> in(Framework framework, ReminderLadder ladder, String path) {
    return IntStream.range(0, ladder.reminders().size())
        .boxed()
        .flatMap(
            i ->
                ladder.reminders().get(i).tells().stream()
                    .flatMap(who -> why(framework, who).stream())
                    .map(
                        why ->
                            new Found(
                                List.of(
                                    path + ".rungs[" + i + "].tells",
                                    path + ".rungs.tells",
                                    path + ".rungs",
                                    path),
                                Kind.NOBODY_OWNS,
                                List.of(why))));
  }

  private static Optional<String> why(Framework framework, Owner who) {
    if (who instanceof Owner.Outside) {
      return Optional.of("“" + who.name() + "” is outside the service, and gets no reminder");
    }
    return who instanceof Owner.ByAgency
        ? Optional.of("whoever owes it is reminded anyway")
        : NobodyOwns.why(framework, who);
  }
}
