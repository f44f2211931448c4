package org.candour.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CandidateRecorded;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.journal.CommissionEvent.CostRecorded;
import org.candour.domain.journal.CommissionEvent.ReviewerAppointed;
import org.candour.domain.journal.CommissionEvent.ReviewerAsked;
import org.candour.domain.journal.CommissionEvent.ReviewerRemoved;
import org.candour.domain.journal.CommissionEvent.ReviewerReplied;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UninvitedReviewer;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates the candidates, appointment, costs and written requests of a review's reviewer. */
record CommissionValidator(
    CaseContext context,
    ReviewRoles roles,
    Step.Obligation step,
    Commission commission,
    ValidationResult result) {

  static void validate(
      CommissionEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    Optional<ReviewStatus> review = context.review(event.review(), result);
    Optional<Step.Obligation> step = review.flatMap(found -> found.type().appointingStep());
    if (step.isPresent()) {
      new CommissionValidator(
              context,
              new ReviewRoles(caseFile, review.orElseThrow()),
              step.get(),
              Commission.in(caseFile.journal(), event.review()),
              result)
          .validate(event);
    } else if (review.isPresent()) {
      result.addViolation(
          Reason.integrity("review", "The policy does not appoint a reviewer to this review."));
    }
  }

  /** Refuses a reviewer's step if the caller is the reviewer only of another review. */
  static void checkOwnReview(
      ReviewStepKey key, CaseContext context, CaseFile caseFile, ValidationResult result) {
    Optional<ReviewStatus> review = context.assessment().review(key.review());
    review
        .flatMap(found -> found.type().step(key.step()))
        .filter(step -> !context.isBusinessUnit() && context.holds(step.owner()))
        .filter(
            step ->
                !new ReviewRoles(caseFile, review.orElseThrow())
                    .admits(step.owner(), context.proposal().by().person(), context.authority()))
        .ifPresent(
            step ->
                result.addViolation(
                    Reason.authority("You have not been appointed to this review.")
                        .withRule(step.rule())
                        .withRemedy("Ask the business unit if you think this is wrong.")));
  }

  /** The choice was made outside the service, so there are no quotes or criteria to check. */
  private boolean isInvitation() {
    List<JournalEvent> events = context.proposal().events();
    return events.stream().anyMatch(CandidateRecorded.class::isInstance)
        && events.stream().anyMatch(ReviewerAppointed.class::isInstance)
        && UninvitedReviewer.of(roles.review(), roles.caseFile().journal()).isPresent();
  }

  private void validateInvitation(CommissionEvent event) {
    requireBusinessUnit("invite the reviewer");
    requireLiveReview();
    if (event instanceof CandidateRecorded) {
      requireLine(event.answers(), CommissionEvent.NAME, "Name", "Enter the reviewer’s name.");
      requireLine(
          event.answers(),
          CommissionEvent.ADDRESS,
          "Email address",
          "Enter the reviewer’s email address.");
    }
    result.note(
        Optional.empty(), "The reviewer was chosen outside Candour. No quote was recorded.");
  }

  private void validate(CommissionEvent event) {
    if (isInvitation()) {
      validateInvitation(event);
    } else if (event instanceof CandidateRecorded candidate) {
      validateCandidate(candidate);
    } else if (event instanceof ReviewerAppointed appointed) {
      validateAppointment(appointed);
    } else if (event instanceof ReviewerRemoved removed) {
      validateRemoval(removed);
    } else if (event instanceof CostRecorded cost) {
      validateCost(cost);
    } else if (event instanceof ReviewerAsked asked) {
      validateRequest(asked);
    } else {
      validateReply((ReviewerReplied) event);
    }
  }

  private StepStatus status() {
    return roles.review().step(step.id()).orElseThrow();
  }

  private boolean isReviewer() {
    return roles.isReviewer(context.proposal().by().person(), context.authority());
  }

  private void requireCommissioner(String action) {
    if (!context.isBusinessUnit() && (!context.holds(step.owner()) || isReviewer())) {
      result.addViolation(
          Reason.authority(
              "Only the business unit or " + step.owner().displayText() + " can " + action + "."));
    }
  }

  private void requireBusinessUnit(String action) {
    if (!context.isBusinessUnit()) {
      result.addViolation(Reason.authority("Only the business unit can " + action + "."));
    }
  }

  private void requireLiveReview() {
    if (roles.review().ended().isPresent() || status().state() == StepStatus.State.NOT_ASKED) {
      result.addViolation(Reason.integrity("review", "This review does not need a reviewer now."));
    }
  }

  private void validateCandidate(CandidateRecorded candidate) {
    requireCommissioner("record a candidate");
    requireLiveReview();
    Map<String, Value> answers = new HashMap<>(candidate.answers());
    requireLine(answers, CommissionEvent.NAME, "Name", "Enter the candidate’s name.");

    result.addViolation(NarrativeCheck.optional(answers, CommissionEvent.NOTES));
    requireAmount(candidate.pence(), true);
    ObligationValidator.validateAnswer(candidate.answer(), step, result);
    Stream.of(CommissionEvent.NAME, CommissionEvent.ADDRESS, CommissionEvent.NOTES)
        .forEach(answers::remove);
    // A candidate who fails a criterion is still recorded. It is their appointment that is refused.
    List<PathwayQuestion> criteria =
        Candidate.criteria(step, context.assessment().facts()).stream()
            .map(
                criterion ->
                    new PathwayQuestion(
                        criterion.field(), criterion.rule(), Set.of(), Optional.empty(), Set.of()))
            .toList();
    ReferralValidator.AnswerSetValidator.validate(
        criteria, "", answers, context.assessment().facts(), result);
  }

  private void validateAppointment(ReviewerAppointed appointed) {
    result.addViolation(context.checkAuthority(step.owner(), step.rule(), step.name()));
    requireLiveReview();
    Optional<Candidate> found = commission.candidate(appointed.candidate());
    if (found.isEmpty() || found.get().isErased()) {
      result.addViolation(
          Reason.integrity("candidate", "That is not one of this review’s candidates.")
              .withRemedy("Record the candidate first."));
      return;
    }
    Candidate candidate = found.get();
    if (commission.isAppointed(candidate)) {
      result.addViolation(Reason.integrity("candidate", "This candidate is already appointed."));
    }
    requireChosen(candidate);
    // The first appointment also completes the step, which validates these answers itself.
    if (status().state() == StepStatus.State.MET) {
      ReferralValidator.AnswerSetValidator.validate(
          step.questions(),
          candidate.recorded().answer().orElse(""),
          candidate.answersTo(step, appointed.answers()),
          context.assessment().facts(),
          result);
    }
    Map<String, Value> answers = appointed.answers();
    result.addViolation(
        whyReasonIsNeeded(candidate)
            .map(why -> NarrativeCheck.required(answers, CommissionEvent.REASON, why))
            .orElseGet(() -> NarrativeCheck.optional(answers, CommissionEvent.REASON)));
  }

  /** The latest choice binds the appointment. */
  private void requireChosen(Candidate candidate) {
    for (StepStatus choosing : roles.review().steps()) {
      Optional<PathwayQuestion> question = choosing.step().choiceOfCandidate();
      if (question.isEmpty()) {
        continue;
      }
      Optional<Value> chosen =
          choosing
              .sequence()
              .flatMap(roles.caseFile().journal()::find)
              .map(entry -> entry.event().answers().get(question.get().field().id()));
      if (chosen.isPresent() && !candidate.isNamedBy(chosen.get())) {
        result.addViolation(
            Reason.of(
                    question.get().rule().orElse(choosing.step().rule()),
                    "This is not the candidate chosen by "
                        + choosing.step().owner().displayText()
                        + ".")
                .withRemedy(
                    "Appoint that candidate, or record a new choice under “"
                        + choosing.step().taskName()
                        + "”."));
      }
    }
  }

  /** Refuses the choice of a person who is not a candidate. */
  static void checkChoice(
      Step step,
      String review,
      Map<String, Value> answers,
      CaseFile caseFile,
      ValidationResult result) {
    step.choiceOfCandidate()
        .map(question -> question.field().id())
        .filter(
            id ->
                Stream.ofNullable(answers.get(id))
                    .anyMatch(
                        chosen ->
                            Commission.in(caseFile.journal(), review).candidates().stream()
                                .noneMatch(candidate -> candidate.isNamedBy(chosen))))
        .ifPresent(
            id ->
                result.addViolation(
                    Reason.input(id, "Enter the name of one of this review’s candidates.")));
  }

  private Optional<String> whyReasonIsNeeded(Candidate candidate) {
    if (Candidate.criteria(step, context.assessment().facts()).stream()
        .anyMatch(candidate::fails)) {
      return Optional.of(
          "Enter why this candidate was chosen although they do not meet every criterion.");
    }
    return commission.hasCheaperThan(candidate)
        ? Optional.of("Enter why this candidate was chosen although another quote is lower.")
        : Optional.empty();
  }

  private void validateRemoval(ReviewerRemoved removed) {
    requireBusinessUnit("end a reviewer’s appointment");
    if (commission.current(removed.appointment()).isEmpty()) {
      result.addViolation(
          Reason.integrity("appointment", "That appointment has ended, or is not in this review."));
    }
    result.addViolation(
        NarrativeCheck.required(
            removed.answers(), CommissionEvent.REASON, "Enter why the appointment is ending."));
  }

  private void validateCost(CostRecorded cost) {
    if (context.proposal().events().stream().noneMatch(ReviewerAppointed.class::isInstance)) {
      requireBusinessUnit("record a budget or a cost");
    }
    CostKind kind = cost.costKind();
    requireAmount(cost.pence(), kind == CostKind.BUDGET);
    if (kind != CostKind.BUDGET || cost.answers().containsKey(CommissionEvent.DESCRIPTION)) {
      requireLine(
          cost.answers(),
          CommissionEvent.DESCRIPTION,
          "What is it for?",
          "Enter what the amount is for.");
    }
    Costs costs = commission.costs();
    cost.commitment().ifPresent(sequence -> validateAgainstCommitment(cost, sequence, costs));
    if (kind == CostKind.CREDIT && cost.pence() > costs.total()) {
      result.addViolation(Reason.input("amount", "A credit must not be more than the total cost."));
    }
    if (kind == CostKind.COMMITMENT || kind == CostKind.BUDGET) {
      requireOverspendEscalated();
    }
  }

  private void validateAgainstCommitment(
      CommissionEvent.CostRecorded cost, long sequence, Costs costs) {
    Optional<Costs.Line> commitment =
        costs.of(CostKind.COMMITMENT).filter(line -> line.sequence() == sequence).findFirst();
    boolean isCredit = cost.costKind() == CostKind.CREDIT;
    if (commitment.isEmpty() || !(isCredit || cost.costKind() == CostKind.INVOICE)) {
      result.addViolation(
          Reason.input(
              "commitment",
              "Only an invoice or a credit can be set against a commitment, which must be in this review."));
    } else if (isCredit && cost.pence() > costs.remainderOf(commitment.get())) {
      result.addViolation(
          Reason.input(
                  "amount",
                  "A credit against a commitment must not be more than the part that is not yet invoiced.")
              .withRemedy("Record a refund as a credit with no commitment."));
    }
  }

  /** An invoice records what is already owed, so only new decisions to spend have to wait. */
  private void requireOverspendEscalated() {
    roles.review().steps().stream()
        .filter(open -> open.state() == StepStatus.State.OPEN)
        .map(StepStatus::step)
        .filter(open -> open.dependsOn(RecordFigure.BUDGET) && commission.costs().overspend() > 0)
        .forEach(
            open ->
                result.addViolation(
                    Reason.of(
                            open.rule(),
                            "The review is over budget, so you cannot commit more or change the budget yet.")
                        .withRemedy("Complete “" + open.taskName() + "” first.")));
  }

  private void validateRequest(ReviewerAsked asked) {
    requireCommissioner("send the reviewer a written request");
    if (roles.holdings(step.appoints().orElseThrow()).isEmpty()) {
      result.addViolation(
          Reason.integrity("review", "This review has no reviewer.")
              .withRemedy("Appoint one first."));
    }
    if (asked.dueOn().filter(day -> day.isBefore(context.authority().day())).isPresent()) {
      result.addViolation(
          Reason.input("by", "The date for a reply must be today or in the future."));
    }
    result.addViolation(
        NarrativeCheck.required(asked.answers(), CommissionEvent.MESSAGE, "Enter your request."));
  }

  private void validateReply(ReviewerReplied reply) {
    if (!isReviewer()) {
      result.addViolation(Reason.authority("Only this review’s reviewer can reply to a request."));
    } else if (commission.request(reply.request()).filter(r -> r.reply().isEmpty()).isEmpty()) {
      result.addViolation(Reason.integrity("request", "That request is not waiting for a reply."));
    }
    result.addViolation(
        NarrativeCheck.required(reply.answers(), CommissionEvent.MESSAGE, "Enter your reply."));
  }

  private void requireAmount(long pence, boolean mayBeZero) {
    if (pence < (mayBeZero ? 0 : 1)) {
      result.addViolation(
          Reason.input(
              "amount",
              mayBeZero ? "The amount must not be negative." : "The amount must be more than £0."));
    }
  }

  private void requireLine(Map<String, Value> answers, String key, String label, String ifMissing) {
    Field field = Field.ofPersonal(key, label, FieldKind.TEXT);
    result.addViolation(
        answers.get(key) instanceof Value.Text text && !text.text().isBlank()
            ? field.validate(text)
            : Optional.of(Reason.input(key, ifMissing)));
  }
}
