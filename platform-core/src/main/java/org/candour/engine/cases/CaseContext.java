package org.candour.engine.cases;

import java.util.Optional;
import java.util.function.Supplier;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Blocks;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Sitting;
import org.candour.journal.StepOf;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * The context in which an event is validated: the state of the case before it, the framework and
 * the caller.
 *
 * @param framework the version to validate against
 * @param authority the current appointments, including the business unit and the scrutineer
 */
record CaseContext(
    Assessment assessment, Framework framework, Authority authority, Proposal proposal) {

  When happened() {
    return proposal.happened();
  }

  boolean reported() {
    return proposal.basis() == Basis.REPORT;
  }

  private PersonId person() {
    return proposal.by().person();
  }

  boolean holds(Owner owner) {
    return owner.isHeldBy(
        person(), authority.day(), authority.seats(framework, assessment.facts()));
  }

  /** Returns whether the caller is in the business unit, which records on behalf of others. */
  boolean runs() {
    return authority.runs(person());
  }

  /** Returns whether the caller is a scrutineer. */
  boolean scrutinises() {
    return authority.scrutinises(person());
  }

  /**
   * Returns whether the caller works for or holds a role for this agency. A scrutineer never does.
   */
  boolean worksFor(String agency) {
    return authority.speaksFor(person(), agency);
  }

  /** Returns whether the caller has a role that allows them to record case content. */
  boolean belongs() {
    return (runs() || !scrutinises())
        && !authority.held().heldBy(person(), authority.day()).isEmpty();
  }

  /** Returns the refusal for a caller who has no role here or is only a scrutineer. */
  Optional<Reason> stranger() {
    if (belongs()) {
      return Optional.empty();
    }
    return Optional.of(
        scrutinises()
            ? Reason.authority(
                    "You scrutinise this partnership, so you record no facts of its cases.")
                .toMend("Record an observation, a challenge or a finding.")
            : Reason.authority("You hold no post or seat in this partnership.")
                .toMend("Ask the business unit to record your appointment."));
  }

  /**
   * Returns the refusal if the caller may not act as this owner. The business unit may report the
   * owner's act.
   */
  Optional<Reason> mayAct(Owner owner, Rule rule, String what) {
    if (holds(owner) || (runs() && (reported() || owner instanceof Owner.Outside))) {
      return Optional.empty();
    }
    String remedy =
        runs()
            ? "If they have done it, say that it has already happened, and give the date."
            : "Ask "
                + owner.said()
                + ", or ask the business unit to record it if it has already happened.";
    return Optional.of(
        Reason.authority("Only " + owner.said() + " can do this: “" + what + "”.")
            .restingOn(rule)
            .toMend(remedy));
  }

  /**
   * Validates a body's act outside a meeting: either its members agreed, or the business unit
   * reports it.
   */
  void together(
      Owner.OfBody body, Step step, Judgement judgement, Supplier<MembersAgreed> members) {
    if (runs() && reported()) {
      judgement.note(
          Optional.empty(),
          "Reported by the business unit, without the meeting at which "
              + body.said()
              + " said so, or who of its members agreed.");
      return;
    }
    Optional<Reason> stranger = mayAct(body, step.rule(), step.name());
    judgement.against(stranger);
    if (stranger.isEmpty()) {
      members.get().judge(judgement);
    }
  }

  Optional<ReviewStanding> review(String id, Judgement judgement) {
    Optional<ReviewStanding> review = assessment.review(id);
    if (review.isEmpty() && id.equals(ReviewType.OF_CASE)) {
      judgement.against(
          Reason.integrity("review", "This framework sets no duties of a case itself.")
              .toMend("Say which review of the case it belongs to."));
    } else if (review.isEmpty()) {
      judgement.against(
          Reason.integrity("review", "This case has no such review.")
              .toMend("Choose one of the reviews of this case."));
    }
    return review;
  }

  <S extends Step> Optional<StepStanding> step(
      ReviewStanding review, String id, Class<S> kind, Judgement judgement) {
    Optional<StepStanding> step = review.step(id);
    if (step.isEmpty()) {
      judgement.against(
          CaseJudges.unknown(id, "step", review.type().byId().keySet(), "step")
              .toMend(
                  review.type().isOfCase()
                      ? "Choose one of the duties of the case, or say which review it belongs to."
                      : "Choose one of the steps of “" + review.type().name() + "”."));
    } else if (!kind.isInstance(step.get().step())) {
      String name = step.get().step().name();
      judgement.against(
          Reason.integrity("step", "“" + name + "” is not " + a(kind) + ".")
              .toMend("Choose another step, or record this one as what it is."));
    }
    return step.filter(s -> kind.isInstance(s.step()));
  }

  private static String a(Class<?> kind) {
    return kind == Step.Decision.class
        ? "a decision"
        : kind == Step.Endorsement.class ? "an answer to a decision" : "a duty to be done";
  }

  /**
   * Explains why a step is not required: it is prohibited, the review has ended or it does not
   * apply to this case.
   */
  Reason notAsked(StepStanding step) {
    return step.waitsFor().stream().findFirst().orElseGet(() -> notForThisCase(step));
  }

  private Reason notForThisCase(StepStanding step) {
    Optional<String> came = otherwise(step);
    return Reason.of(
            step.step().rule(),
            "step",
            "“"
                + step.step().name()
                + "” is not asked for in this case"
                + came.map(": "::concat).orElse("")
                + ".")
        .toMend(
            came.isPresent()
                ? "If that was recorded wrongly, correct that entry first."
                : "If a fact it turns on is wrong, correct that fact first.");
  }

  /** Describes an earlier step's outcome, if this step depends on a different one. */
  private Optional<String> otherwise(StepStanding step) {
    return assessment.all().stream()
        .filter(review -> review.steps().contains(step))
        .flatMap(
            review ->
                step.step()
                    .guard()
                    .ways()
                    .flatMap(
                        after ->
                            review
                                .step(after.step())
                                .filter(s -> s.outcome().isPresent())
                                .filter(s -> !after.outcomes().isEmpty())
                                .filter(s -> !after.outcomes().contains(s.outcome().get()))
                                .stream()))
        .findFirst()
        .map(s -> "“" + s.step().name() + "” came to “" + s.outcomeLabel().orElse("another") + "”");
  }

  /** Returns whether the current decision would be invalid on current knowledge. */
  boolean toLookAtAgain(StepStanding step) {
    return step.state() == StepStanding.State.MET
        && assessment.findings().stream()
            .anyMatch(f -> step.place().equals(Optional.of(f.place())));
  }

  /** Refuses an outcome that a disagreement or the review itself blocks. */
  void barred(String review, StepStanding step, String outcome, Judgement judgement) {
    assessment
        .review(review)
        .ifPresent(
            its ->
                judgement.against(
                    new Blocks(assessment.reviews(), assessment.facts()).keep(its, step, outcome)));
  }

  /** Checks that the step is available now, and whether it is early or late. */
  void timely(StepStanding step, Judgement judgement) {
    if (step.state() == StepStanding.State.NOT_ASKED) {
      judgement.against(notAsked(step));
    }
    judgement.against(step.waitsFor());
    new Timing(framework, step, judgement).done(happened());
    new ReasonsOwed(step.step(), assessment.facts())
        .owed(sitting(step.step().id()))
        .forEach(judgement::against);
  }

  /** Returns the meeting at which a step is taken, if any. */
  private Optional<Sitting> sitting(String step) {
    return proposal.what().stream()
        .filter(what -> StepOf.in(what).filter(of -> of.step().equals(step)).isPresent())
        .flatMap(what -> what.restsOn().stream())
        .findFirst();
  }
}
