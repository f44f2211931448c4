package org.candour.engine.moving;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.DoneSince;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.StepOf;
import org.candour.pathway.Step;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;

/**
 * Finds decisions in progress, which block a migration: a decision must finish under the version it
 * started under. One that has not started can move to any version.
 */
record Underway(CaseFile caseFile, Assessment now) {

  List<Reason> in(ReviewStanding review) {
    return Stream.concat(
            review.steps().stream().flatMap(step -> of(review, step).stream()), toConfirm(review))
        .toList();
  }

  private Optional<Reason> of(ReviewStanding review, StepStanding standing) {
    Step step = standing.step();
    if (standing.state() == State.WITH_LADDER) {
      return Optional.of(
          reason("Those who decide on “" + step.name() + "” disagree.")
              .toMend("Settle that first."));
    }
    if (standing.state() == State.RETURNED && step instanceof Step.Decision) {
      return Optional.of(
          reason("“" + step.name() + "” was sent back, and has not been decided anew.")
              .toMend("Decide it first."));
    }
    if (step instanceof Step.Endorsement its && standing.state() == State.OPEN && binds(step)) {
      String decision = review.type().step(its.of()).map(Step::name).orElse("The decision");
      return Optional.of(
          reason("“" + decision + "” waits for an answer: “" + step.name() + "”.")
              .toMend("Record the answer first."));
    }
    return meets(standing);
  }

  /** An endorsement whose rule only triggers a reminder does not block migration. */
  private static boolean binds(Step step) {
    return step.rule().level().compareTo(Enforcement.REFUSE_UNLESS_REASON) <= 0;
  }

  /** A meeting that has started decides under the version it started under. */
  private Optional<Reason> meets(StepStanding standing) {
    return standing
        .planned()
        .filter(on -> !standing.isDone() && !(standing.step() instanceof Step.Obligation))
        .filter(on -> !on.start().isAfter(now.about()))
        .map(
            on ->
                reason(
                        "“"
                            + standing.step().name()
                            + "” was to be decided on "
                            + on.words()
                            + ", and nothing is recorded of it.")
                    .toMend("Record what was decided, or set another day."));
  }

  /** Finds decisions recorded by a member that the chair or business unit has yet to confirm. */
  private Stream<Reason> toConfirm(ReviewStanding review) {
    List<KnownEntry> known = KnownEntry.upTo(now.knownAt(), caseFile.journal());
    DoneSince since = new DoneSince(known);
    return known.stream()
        .filter(its -> its.waits() && its.what().restsOn().isPresent() && !since.is(its))
        .flatMap(its -> StepOf.in(its.what()).stream())
        .filter(of -> of.review().equals(review.review()))
        .flatMap(of -> review.type().step(of.step()).stream())
        .distinct()
        .map(
            step ->
                reason("What is recorded of “" + step.name() + "” waits to be confirmed.")
                    .toMend("Confirm it first, or record what was decided."));
  }

  private static Reason reason(String says) {
    return Reason.integrity("version", says);
  }
}
