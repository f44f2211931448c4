package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.validation.ValidationResult;

/** Validates one member's agreement to an act of their body. */
record AgreementValidator(
    MemberAgreed agreement,
    StepStatus status,
    CaseContext context,
    CaseFile caseFile,
    ValidationResult result) {
  static void validate(
      MemberAgreed agreed, CaseContext context, CaseFile caseFile, ValidationResult result) {
    context
        .review(agreed.review(), result)
        .flatMap(r -> context.step(r, agreed.step(), Step.class, result))
        .ifPresent(
            status -> new AgreementValidator(agreed, status, context, caseFile, result).validate());
  }

  private void validate() {
    if (context.reported()) {
      result.addViolation(
          Reason.integrity(
                  "basis",
                  "Each member must give their own agreement. It cannot be recorded as a past"
                      + " event.")
              .withRemedy("If the group has already agreed, the business unit can record that."));
    }
    Optional<Owner.OfBody> body = bodies().filter(context::holds).findFirst();
    if (body.isEmpty()) {
      result.addViolation(notAMember());
      return;
    }
    if (hasAgreed()) {
      result.addViolation(
          Reason.integrity("step", "You have already agreed to this.")
              .withRemedy("It takes effect when enough members have agreed."));
    }
    checkPreconditions();
  }

  private Reason notAMember() {
    String bodyName = bodies().map(Owner::displayText).findFirst().orElse("");
    // An answer that comes with the agreement can change who settles a disagreement.
    Optional<Owner> settler =
        status
            .escalationPosition()
            .flatMap(position -> position.settles(context.assessment().facts()));
    if (bodyName.isEmpty() && agreement.act() == MemberAgreed.Act.SETTLE && settler.isPresent()) {
      return Reason.integrity(
              "act",
              "With these case details, "
                  + settler.get().displayText()
                  + " settles this disagreement.")
          .withRemedy("Check your answers, or ask them to settle it.");
    }
    return bodyName.isEmpty()
        ? Reason.integrity(
                "act",
                "“" + status.step().name() + "” is not decided by members agreeing individually.")
            .withRemedy("Ask the person responsible to record it.")
        : Reason.authority("Only members of " + bodyName + " can agree to this.")
            .withRemedy("Ask " + bodyName + " to agree it.");
  }

  /** Returns the bodies that may perform the act. */
  private Stream<Owner.OfBody> bodies() {
    Stream<Owner> owners =
        switch (agreement.act()) {
          case DECIDE ->
              status.step() instanceof Step.Decision decision && decision.withoutMeeting()
                  ? Stream.of(decision.owner())
                  : Stream.empty();
          case ENDORSE ->
              status.step() instanceof Step.Endorsement endorsement
                  ? Stream.of(endorsement.owner())
                  : Stream.empty();
          case EXTEND ->
              status.step().limits().stream()
                  .filter(limit -> limit.rule().id().value().equals(agreement.to()))
                  .flatMap(TimeLimit::grantors);
          case SETTLE ->
              status.escalationPosition().isPresent()
                  ? status.takenBy(context.assessment().facts()).stream()
                  : Stream.empty();
        };
    return owners.filter(Owner.OfBody.class::isInstance).map(Owner.OfBody.class::cast);
  }

  private void checkPreconditions() {
    Optional<JournalEvent> event = agreement.agreedEvent();
    if (event.isEmpty()) {
      result.addViolation(Reason.input("until", "Enter the new due date."));
    } else if (event.get() instanceof EndorsementGiven endorsement) {
      EndorsementValidator.checkPreconditions(endorsement, status, context, result);
    } else if (event.get() instanceof DecisionMade decision) {
      DecisionValidator.checkPreconditions(decision, status, context, caseFile, result);
    } else if (event.get() instanceof DeadlineExtended extended) {
      ExtensionValidator.checkPreconditions(extended, status, context, caseFile, result);
    } else {
      new SettlementValidator((DisagreementSettled) event.get(), status, context, result)
          .checkPreconditions(caseFile);
    }
  }

  private boolean hasAgreed() {
    Optional<MemberResponses> responses = context.responses(agreement);
    if (responses.isPresent() && MemberResponses.isResponse(agreement)) {
      // Repeating a response can complete the step, for example after an objector has withdrawn.
      MemberAgreed before = responses.get().latest().get(context.proposal().by().person());
      return context.proposal().events().size() == 1
          && before != null
          && MemberConsensusValidator.isSame(before, agreement);
    }
    long since =
        switch (agreement.act()) {
          case DECIDE, ENDORSE -> since(status, context);
          case EXTEND ->
              lastExtended(agreement.review(), agreement.step(), agreement.to(), caseFile);
          case SETTLE -> status.escalationPosition().map(EscalationPosition::sequence).orElse(0L);
        };
    return Optional.ofNullable(
            MemberConsensusValidator.latestAgreements(agreement, since, context, caseFile)
                .get(context.proposal().by().person()))
        .filter(before -> MemberConsensusValidator.isSame(before, agreement))
        .isPresent();
  }

  /**
   * Returns the sequence number since which an answer has been required. Earlier agreements were
   * about something else.
   */
  static long since(StepStatus status, CaseContext context) {
    long decided =
        status.step() instanceof Step.Endorsement endorsement
            ? context.assessment().all().stream()
                .filter(review -> review.steps().contains(status))
                .flatMap(review -> review.step(endorsement.of()).stream())
                .flatMap(decision -> decision.sequence().stream())
                .findFirst()
                .orElse(0L)
            : 0L;
    return Math.max(decided, status.sequence().orElse(0L));
  }

  /** Returns the sequence number of the last extension under this rule, or 0 if there is none. */
  static long lastExtended(String review, String step, String rule, CaseFile caseFile) {
    return caseFile.journal().stream()
        .filter(
            entry ->
                entry.effective()
                    && entry.event() instanceof DeadlineExtended extended
                    && extended.review().equals(review)
                    && extended.step().equals(step)
                    && extended.rule().equals(rule))
        .mapToLong(entry -> entry.sequence())
        .max()
        .orElse(0L);
  }

  /** Counts the extensions granted under the same rule. */
  static int extensionCount(DeadlineExtended extended, CaseFile caseFile) {
    return (int)
        caseFile
            .journal()
            .active(DeadlineExtended.class)
            .filter(
                earlier ->
                    earlier.review().equals(extended.review())
                        && earlier.step().equals(extended.step())
                        && earlier.rule().equals(extended.rule()))
            .count();
  }
}
