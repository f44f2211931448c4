package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.AskedAgencies;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.commission.Commission;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReturnContent;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/** Validates recording a duty as done. Lateness is flagged, never refused. */
final class ObligationValidator {
  private ObligationValidator() {}

  static void validate(
      StepDone stepDone, CaseContext context, CaseFile caseFile, ValidationResult result) {
    context
        .review(stepDone.review(), result)
        .flatMap(r -> context.step(r, stepDone.step(), Step.Obligation.class, result))
        .ifPresent(status -> validate(stepDone, status, context, caseFile, result));
  }

  private static void validate(
      StepDone stepDone,
      StepStatus status,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    Step.Obligation step = (Step.Obligation) status.step();
    Optional<StepStatus> owedByCase =
        step.sameAs()
            .flatMap(id -> context.assessment().caseDuties().flatMap(duties -> duties.step(id)))
            .filter(duty -> !duty.isDone());
    if (owedByCase.isPresent()) {
      new StepTimingValidator(context.framework(), owedByCase.get(), result)
          .checkCompleted(context.happened());
    } else if (!canRepeat(stepDone, status, context)) {
      requireNotYetRecorded(stepDone, status, caseFile, result);
    }
    context.checkTiming(isPerAgency(step) ? status.owedBy(stepDone.agency()) : status, result);
    context.checkNotBlocked(stepDone.review(), status, stepDone.answer().orElse(""), result);

    new StepItemsValidator(context, caseFile, result)
        .validate(stepDone.review(), step, stepDone.answer().orElse(""));
    result.addViolation(ContactPause.against(step, context.happened().day(), caseFile.journal()));
    validateAnswer(stepDone.answer(), step, result);
    CommissionValidator.checkChoice(step, stepDone.review(), stepDone.answers(), caseFile, result);
    if (step.opens().isPresent()) {
      result.addViolation(
          Reason.integrity("step", "“" + step.name() + "” is completed by opening the review.")
              .withRemedy("Open it in this case. If it does not apply, correct the decision."));
    }
    if (step.appoints().isPresent()
        && Commission.in(caseFile.journal(), stepDone.review()).current().isEmpty()) {
      result.addViolation(
          Reason.input("step", "“" + step.name() + "” is completed by appointing a candidate.")
              .withRemedy("Record the candidates under “Reviewer and costs”, then appoint one."));
    }
    ReferralValidator.AnswerSetValidator.validate(
        questionsToCheck(stepDone, step, context, result),
        stepDone.answer().orElse(""),
        stepDone.answers(),
        context.assessment().facts(),
        result);
    if (step.owner() instanceof Owner.ByAgency each) {
      requireContent(stepDone, step, context, result);
      validateAgency(
          stepDone,
          step,
          askedAgencies(stepDone.review(), step, each, context, caseFile),
          context,
          result);
    } else {
      stepDone.agency().ifPresent(a -> result.addViolation(notByAgency(step)));
      boolean recordsMeeting =
          step.metByMeetingOf()
              .filter(
                  body -> context.isBusinessUnit() || context.holds(new Owner.OfBody(body, body)))
              .isPresent();
      boolean confirmsMinutes =
          step.completedBy(MeetingTask.Kind.MINUTES)
              .flatMap(decision -> context.assessment().stepDefinition(stepDone.review(), decision))
              .filter(decision -> context.holds(decision.owner()))
              .isPresent();
      boolean chaired =
          SendingRule.isSentByChairOfMeeting(
              context.assessment().review(stepDone.review()).orElseThrow(),
              step,
              context.proposal().by().person(),
              caseFile.journal());
      if (!recordsMeeting && !confirmsMinutes && !chaired) {
        result.addViolation(context.checkAuthority(step.owner(), step.rule(), step.name()));
      }
    }
  }

  /** A blank in an uploaded return is noted, never refused, because its author may not be there. */
  private static List<PathwayQuestion> questionsToCheck(
      StepDone sent, Step.Obligation step, CaseContext context, ValidationResult result) {
    if (sent.agency().isEmpty()
        || UploadedReturn.of(sent, context.caseFile().journal()).isEmpty()) {
      return step.questions();
    }
    List<PathwayQuestion> checked = new ArrayList<>();
    for (PathwayQuestion question : step.questions()) {
      if (sent.answers().containsKey(question.field().id())
          || !UploadedReturn.mayLeaveBlank(question, step)) {
        checked.add(question);
      } else if (question.applies(sent.answer().orElse(""), context.assessment().facts())
          && question.validate(sent.answers()).isPresent()) {
        result.note(
            question.rule(),
            "No answer to “" + question.field().label() + "” was read from the file.");
      }
    }
    return checked;
  }

  private static void requireContent(
      StepDone sent, Step.Obligation step, CaseContext context, ValidationResult result) {
    ReviewType type = context.assessment().review(sent.review()).orElseThrow().type();
    if (ReturnContent.isExpected(sent, step, type)
        && !ReturnContent.isPresent(sent, context.caseFile().journal().known())) {
      result.addPrecondition(
          Reason.input("answers", "Enter what your agency knows or attach a file.")
              .withRemedy("If you hold no information, send a nil return."),
          Gaps.WITHOUT_CONTENT);
    }
  }

  private static boolean isPerAgency(Step step) {
    return step.owner() instanceof Owner.ByAgency;
  }

  private static Set<String> askedAgencies(
      String review,
      Step.Obligation step,
      Owner.ByAgency each,
      CaseContext context,
      CaseFile caseFile) {
    return new CaseJournalIndex(context.assessment().knownAt(), caseFile)
        .review(review)
        .flatMap(
            reviewJournalIndex ->
                context
                    .assessment()
                    .review(review)
                    .map(
                        now ->
                            new AskedAgencies(
                                now.type(),
                                reviewJournalIndex.reopened(now.type()),
                                context.framework().register())))
        .<Set<String>>map(asked -> asked.of(step, each))
        .orElse(Set.of());
  }

  private static Reason notAsked(String agency, Step.Obligation step) {
    Reason not =
        Reason.integrity("agency", agency + " has not been asked for a return in this review.");
    if (!step.guard().answered().isEmpty()) {
      return not.withRule(step.rule())
          .withRemedy(
              "This depends on the agency’s earlier return. If that return is wrong,"
                  + " correct it first.");
    }
    return step.owner() instanceof Owner.EachInvolvedAgency
        ? not.withRemedy("Add the agency to the review first.")
        : not.withRule(step.rule())
            .withRemedy("Only " + step.owner().displayText() + " can send this return.");
  }

  private static Reason notByAgency(Step step) {
    return Reason.input(
            "agency", "“" + step.name() + "” is not completed separately by each agency.")
        .withRemedy("Do not select an agency.");
  }

  /**
   * Refuses a duplicate. A duty fulfilled by the referral, a booking or another step may still be
   * recorded separately, with the date on which it was done.
   */
  private static void requireNotYetRecorded(
      StepDone stepDone, StepStatus status, CaseFile caseFile, ValidationResult result) {
    boolean again =
        (stepDone.agency().isPresent() && isPerAgency(status.step()))
            ? status.byAgency().containsKey(stepDone.agency().get())
            : status.state() == StepStatus.State.MET && !isImplied(stepDone, status, caseFile);
    if (again && !status.step().items().anyNumberOfTimes()) {
      result.addViolation(
          Reason.integrity("step", "“" + status.step().name() + "” has already been recorded.")
              .withRemedy("If the record is wrong, correct that entry."));
    }
  }

  private static boolean canRepeat(StepDone stepDone, StepStatus status, CaseContext context) {
    return (status.step().signsOffDocument() && context.needsReconsidering(status))
        || context
            .assessment()
            .review(stepDone.review())
            .filter(
                review ->
                    SendingRule.isOwedAgain(review, status, context.caseFile().journal())
                        || context.awaitsResending(review, status))
            .isPresent();
  }

  private static boolean isImplied(StepDone stepDone, StepStatus status, CaseFile caseFile) {
    return caseFile.journal().stream()
        .filter(e -> status.sequence().filter(sequence -> sequence == e.sequence()).isPresent())
        .anyMatch(
            e ->
                e.event() instanceof ReviewOpened
                    || e.event() instanceof ProgressEvent.DecisionScheduled
                    || ReviewStepKey.from(e.event())
                        .filter(
                            key ->
                                !key.equals(new ReviewStepKey(stepDone.review(), stepDone.step())))
                        .isPresent());
  }

  static void validateAnswer(
      Optional<String> answer, Step.Obligation step, ValidationResult result) {
    String options = step.answers().stream().map(Option::label).collect(Collectors.joining(", "));
    boolean known =
        answer
            .map(a -> step.answers().stream().anyMatch(o -> o.id().equals(a)))
            .orElse(step.answers().isEmpty());
    if (!known) {
      String message =
          step.answers().isEmpty()
              ? "“" + step.name() + "” has no options to select."
              : "Select one of: " + options + ".";
      result.addViolation(Reason.input("answer", message));
    }
  }

  /**
   * Requires a manager's approval if the step asks for it. A report by the business unit is exempt,
   * as it may have been approved on paper.
   */
  private static Optional<Reason> checkApproval(
      StepDone stepDone, Step.Obligation step, CaseContext context) {
    PersonId sender = context.proposal().by().person();
    boolean agreed =
        !step.agreedFirst()
            || stepDone.writtenBy().filter(writer -> !writer.equals(sender)).isPresent()
            || (context.isBusinessUnit() && context.reported());
    return agreed
        ? Optional.empty()
        : Optional.of(
            Reason.of(
                    step.rule(),
                    "manager",
                    "“"
                        + step.name()
                        + "” must be approved by a manager in the agency who did not write it.")
                .withRemedy(
                    "Complete it on your agency’s return page and select a manager to approve it."));
  }

  private static void validateAgency(
      StepDone stepDone,
      Step.Obligation step,
      Set<String> asked,
      CaseContext context,
      ValidationResult result) {
    Optional<String> agency = stepDone.agency();
    if (agency.isEmpty()) {
      result.addViolation(Reason.input("agency", "Select the agency that this is from."));
    } else if (!context.framework().knowsAgency(agency.get())) {
      result.addViolation(
          UnknownIds.refusal(
              agency.get(), "agency", context.framework().agencies().keySet(), "agency"));
    } else {
      String name = context.framework().register().agencyName(agency.get());
      if (!asked.contains(agency.get())) {
        result.addViolation(notAsked(name, step));
      }
      result.addViolation(
          context.checkAuthority(new Owner.OfAgency(agency.get(), name), step.rule(), step.name()));
      result.addViolation(checkApproval(stepDone, step, context));
    }
  }
}
