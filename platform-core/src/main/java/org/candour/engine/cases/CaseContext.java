package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.StepEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.DisagreementBlocks;
import org.candour.engine.assessment.InvitedReconsideration;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/**
 * The context in which an event is validated: the state of the case before it, the framework and
 * the caller.
 *
 * @param framework the version to validate against
 * @param authority the current appointments, including the business unit and the scrutineer
 */
record CaseContext(
    CaseFile caseFile,
    Assessment assessment,
    Framework framework,
    Authority authority,
    boolean onlyLeadsContact,
    Proposal proposal) {

  EventTime happened() {
    return proposal.happened();
  }

  boolean reported() {
    return proposal.basis() == EntryBasis.REPORT;
  }

  private PersonId person() {
    return proposal.by().person();
  }

  /** Whether the caller may act for the owner in the reviews that the proposal concerns. */
  boolean holds(Owner owner) {
    if (!(owner instanceof Owner.EachInvolvedAgency)) {
      return holdsBeforeReferral(owner);
    }
    List<String> concerned =
        proposal.events().stream()
            .flatMap(event -> ReviewJournalIndex.reviewOf(event).stream())
            .toList();
    List<ReviewStatus> reviews =
        assessment.reviews().stream()
            .filter(review -> concerned.isEmpty() || concerned.contains(review.review()))
            .toList();
    return !reviews.isEmpty()
        && reviews.stream()
            .allMatch(review -> agencies(review).involved().stream().anyMatch(this::worksFor));
  }

  /** No agency has been named yet, so any agency may consider itself involved. */
  boolean holdsBeforeReferral(Owner owner) {
    return isHeldBy(owner, person()) && !(owner.isAgency() && onlyLeadsContact());
  }

  /** Whether the step is the caller's. One that each agency answers belongs only to those asked. */
  boolean owns(ReviewStatus review, StepStatus status) {
    Owner owner = status.step().owner();
    return owner instanceof Owner.ByAgency
        ? agencies(review).askedFor(status).stream().anyMatch(this::worksFor)
        : holds(owner);
  }

  private ReviewAgencies agencies(ReviewStatus review) {
    return new ReviewAgencies(caseFile, assessment.knownAt(), review);
  }

  /** Returns whether the caller is in the business unit, which records on behalf of others. */
  boolean isBusinessUnit() {
    return authority.isBusinessUnit(person());
  }

  /** Returns whether the caller is a scrutineer. */
  boolean isScrutineer() {
    return authority.isScrutineer(person());
  }

  /**
   * Returns whether the caller works for or holds a role for this agency. A scrutineer never does.
   */
  boolean worksFor(String agency) {
    return authority.represents(person(), agency) && !onlyLeadsContact();
  }

  /** Returns whether the caller has a role that allows them to record case content. */
  boolean canRecordContent() {
    return (isBusinessUnit() || !isScrutineer())
        && !authority.appointments().heldBy(person(), authority.day()).isEmpty();
  }

  /** Returns the refusal for a caller who has no role here or is only a scrutineer. */
  Optional<Reason> outsiderRefusal() {
    if (canRecordContent()) {
      return Optional.empty();
    }
    return Optional.of(
        isScrutineer()
            ? Reason.authority("Scrutineers cannot change case details.")
                .withRemedy("Record an observation, a challenge or a finding.")
            : Reason.authority("You do not have a role in this partnership.")
                .withRemedy("Ask the business unit to give you a role."));
  }

  /**
   * Returns the refusal if the caller may not act as this owner. The business unit may report the
   * owner's act.
   */
  Optional<Reason> checkAuthority(Owner owner, Rule rule, String action) {
    if (holds(owner) || (isBusinessUnit() && (reported() || owner instanceof Owner.Outside))) {
      return Optional.empty();
    }
    String remedy =
        isBusinessUnit()
            ? "If they have already done it, record it as a past event and enter the date."
            : "Ask "
                + owner.displayText()
                + ", or ask the business unit to record it if it has already happened.";
    return Optional.of(
        Reason.authority("Only " + owner.displayText() + " can do this: “" + action + "”.")
            .withRule(rule)
            .withRemedy(remedy));
  }

  /**
   * Validates a body's act outside a meeting: either its members agreed, or the business unit
   * reports it.
   */
  void checkJointAct(
      Owner.OfBody body,
      Step step,
      ValidationResult result,
      Supplier<MemberConsensusValidator> members) {
    if (isBusinessUnit() && reported()) {
      result.note(
          Optional.empty(),
          "Reported by the business unit, with no record of the meeting at which "
              + body.displayText()
              + " agreed this or of which members agreed.");
      return;
    }
    Optional<Reason> refusal = checkAuthority(body, step.rule(), step.name());
    result.addViolation(refusal);
    if (refusal.isEmpty()) {
      members.get().validate(result);
    }
  }

  /**
   * Returns the members' responses, if the event takes its step without a meeting, as the policy
   * allows.
   */
  Optional<MemberResponses> responses(StepEvent event) {
    return event.basedOnSitting().isPresent()
        ? Optional.empty()
        : MemberResponses.of(caseFile, assessment, event);
  }

  Optional<ReviewStatus> review(String id, ValidationResult result) {
    Optional<ReviewStatus> review = assessment.review(id);
    if (review.isEmpty() && id.equals(ReviewType.OF_CASE)) {
      result.addViolation(
          Reason.integrity("review", "The policy has no tasks that belong to the case as a whole.")
              .withRemedy("Select the review that it belongs to."));
    } else if (review.isEmpty()) {
      result.addViolation(
          Reason.integrity("review", "That review is not part of this case.")
              .withRemedy("Select one of this case’s reviews."));
    }
    return review;
  }

  <S extends Step> Optional<StepStatus> step(
      ReviewStatus review, String id, Class<S> kind, ValidationResult result) {
    Optional<StepStatus> step = review.step(id);
    if (step.isEmpty()) {
      result.addViolation(
          UnknownIds.refusal(id, "step", review.type().byId().keySet(), "step")
              .withRemedy(
                  review.type().isOfCase()
                      ? "Select one of the case’s own tasks, or select the review that it belongs to."
                      : "Select a step from “" + review.type().name() + "”."));
    } else if (!kind.isInstance(step.get().step())) {
      String name = step.get().step().name();
      result.addViolation(
          Reason.integrity("step", "“" + name + "” is not " + describeKind(kind) + ".")
              .withRemedy("Select a different step, or record this one from its own task."));
    }
    return step.filter(s -> kind.isInstance(s.step()));
  }

  private static String describeKind(Class<?> kind) {
    if (kind == Step.Decision.class) {
      return "a decision";
    }
    if (kind == Step.Endorsement.class) {
      return "a response to a decision";
    }
    return "a task";
  }

  /**
   * Explains why a step is not required: it is prohibited, the review has ended or it does not
   * apply to this case.
   */
  Reason notRequiredReason(StepStatus step) {
    return step.waitsFor().stream().findFirst().orElseGet(() -> notForThisCase(step));
  }

  private Reason notForThisCase(StepStatus step) {
    Optional<String> conflicting = conflictingOutcome(step);
    return Reason.of(
            step.step().rule(),
            "step",
            "“"
                + step.step().name()
                + "” does not apply to this case"
                + conflicting.map(": "::concat).orElse("")
                + ".")
        .withRemedy(
            conflicting.isPresent()
                ? "If that is wrong, correct that entry first."
                : "If the case details are wrong, correct them first.");
  }

  /** Describes an earlier step's outcome, if this step depends on a different one. */
  private Optional<String> conflictingOutcome(StepStatus step) {
    return assessment.all().stream()
        .filter(review -> review.steps().contains(step))
        .flatMap(review -> prerequisitesWithOtherOutcome(review, step.step()))
        .findFirst()
        .map(CaseContext::describeOutcome);
  }

  private static Stream<StepStatus> prerequisitesWithOtherOutcome(ReviewStatus review, Step step) {
    return step.guard()
        .prerequisites()
        .filter(after -> !after.outcomes().isEmpty())
        .flatMap(
            after ->
                review
                    .step(after.step())
                    .filter(earlier -> earlier.outcome().isPresent())
                    .filter(earlier -> !after.outcomes().contains(earlier.outcome().get()))
                    .stream());
  }

  private static String describeOutcome(StepStatus status) {
    String label = status.outcomeLabel().orElse("another");
    return "“" + status.inForce().step().name() + "” had the outcome “" + label + "”";
  }

  /**
   * Returns whether the current decision is challenged, or would be invalid on current knowledge.
   */
  boolean needsReconsidering(StepStatus step) {
    return step.state() == StepStatus.State.MET
        && (assessment.findings().stream()
                .anyMatch(f -> step.sequence().equals(Optional.of(f.sequence())))
            || assessment.reviews().stream()
                .filter(
                    review ->
                        review
                            .step(step.step().id())
                            .flatMap(StepStatus::sequence)
                            .equals(step.sequence()))
                .anyMatch(review -> new InvitedReconsideration(review).of(step)));
  }

  /** Refuses an outcome that a disagreement or the review itself blocks. */
  void checkNotBlocked(String review, StepStatus step, String outcome, ValidationResult result) {
    assessment
        .review(review)
        .ifPresent(
            reviewStatus ->
                result.addViolation(
                    new DisagreementBlocks(assessment.reviews(), assessment.facts())
                        .againstOutcome(framework, reviewStatus, step, outcome)));
  }

  /** Checks that the step is available now, and whether it is early or late. */
  void checkTiming(StepStatus step, ValidationResult result) {
    // A late return is still evidence, and an integration may not know that a duty was replaced.
    if (!step.overtaken() && !step.step().isReplaced()) {
      if (step.state() == StepStatus.State.NOT_ASKED) {
        result.addViolation(notRequiredReason(step));
      }
      result.addViolation(step.waitsFor());
    }
    if (!isForCorrectedReport(step)) {
      new StepTimingValidator(framework, step, result).checkCompleted(happened());
    }
    checkReasons(step, result);
  }

  /** The first sign-off or sending decides lateness, so a corrected report's is not timed. */
  private boolean isForCorrectedReport(StepStatus step) {
    return step.state() == StepStatus.State.MET
        && (step.step().signsOffDocument()
            || reviewOf(step)
                .filter(
                    review ->
                        SendingRule.hasCorrectionToSend(review, step, caseFile.journal())
                            || awaitsResending(review, step))
                .isPresent());
  }

  /** Whether a step sent an earlier version of a report than the one that is to be published. */
  boolean awaitsResending(ReviewStatus review, StepStatus step) {
    return PublicationChecklist.awaitsResending(review, step, caseFile.journal(), happened().day());
  }

  private void checkReasons(StepStatus step, ValidationResult result) {
    RequiredReasons reasons = new RequiredReasons(step.step(), assessment.facts());
    Optional<Sitting> sitting = sitting(step.step().id());
    reasons.check(sitting, result);
    reviewOf(step).stream()
        .flatMap(review -> reasons.owedForUnheard(review, sitting, this::isHeldBy))
        .forEach(
            reason -> {
              if (proposal.why().filter(why -> !why.isBlank()).isPresent()) {
                result.addViolation(reason);
              } else {
                result.addRequirement(reason, reason.message());
              }
            });
  }

  private boolean isHeldBy(Owner owner, PersonId holder) {
    return owner.isHeldBy(holder, authority.day(), authority.seats(framework, assessment.facts()));
  }

  private Optional<ReviewStatus> reviewOf(StepStatus step) {
    return proposal.events().stream()
        .flatMap(event -> ReviewStepKey.from(event).stream())
        .filter(key -> key.step().equals(step.step().id()))
        .findFirst()
        .flatMap(key -> assessment.review(key.review()));
  }

  /** Returns the meeting at which a step is taken, if any. */
  private Optional<Sitting> sitting(String step) {
    return proposal.events().stream()
        .filter(
            event -> ReviewStepKey.from(event).filter(key -> key.step().equals(step)).isPresent())
        .flatMap(event -> event.basedOnSitting().stream())
        .findFirst();
  }
}
