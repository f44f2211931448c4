package org.candour.engine.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.ImpactCheckBooked;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.journal.ActionPlanEvent.MeasureSet;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates agreeing, changing, reporting on and closing actions. The business unit manages
 * actions, and the responsible agency reports progress. Lateness is flagged.
 *
 * @param ownsStep whether a step of a review is the author's to take
 */
public record ActionValidator(
    Authority authority,
    Framework framework,
    Assessment now,
    CaseFile caseFile,
    Proposal proposal,
    BiPredicate<ReviewStatus, StepStatus> ownsStep,
    ValidationResult result) {
  private static final String REASON = "reason";
  private static final String NO_MEASURE = "Enter how the action’s success will be measured.";
  private static final String REPLACEMENT = "supersededBy";

  public void validate(ActionPlanEvent event) {
    if (event instanceof ActionReported actionReported) {
      action(actionReported.action()).ifPresent(action -> validateReport(actionReported, action));
      return;
    }
    if (event instanceof ActionPlanEvent.ActionTimeRequested request) {
      action(request.action())
          .ifPresent(
              action ->
                  new TimeRequestValidator(action, result)
                      .validate(request, authority, proposal.by().person()));
      return;
    }
    if (isInScrutinyReport(event)) {
      if (proposal.events().stream()
          .noneMatch(ScrutinyAuditEvent.ScrutinyReportSubmitted.class::isInstance)) {
        result.addViolation(
            Reason.authority("Only the scrutineer can add a recommendation to their report."));
      }
    } else if (!isInSignedReport(event)
        && !authority.isBusinessUnit(proposal.by().person())
        && !isForOwnStep(event)) {
      result.addViolation(
          Reason.authority("Only the business unit can manage recommendations and actions.")
              .withRemedy("Ask the business unit to record it."));
    }
    if (event instanceof Recommended recommended) {
      validateRecommended(recommended);
    } else if (event instanceof ActionsReminded actionsReminded) {
      validateReminder(actionsReminded);
    } else if (event instanceof ActionAgreed actionAgreed) {
      validateAgreed(actionAgreed);
    } else if (event instanceof ActionChanged actionChanged) {
      action(actionChanged.action()).ifPresent(action -> validateChange(actionChanged, action));
    } else if (event instanceof ActionAnswered actionAnswered) {
      action(actionAnswered.action()).ifPresent(action -> validateResponse(actionAnswered, action));
    } else if (event instanceof RecommendationAnswered answered) {
      validateResponse(answered);
      if (answered.response() != RecommendationAnswered.Response.ACCEPTED) {
        requireText(answered, REASON, "Enter the reason.");
      }
    } else if (event instanceof ActionPlanEvent.ActionTimeDeclined declined) {
      action(declined.action())
          .ifPresent(action -> new TimeRequestValidator(action, result).validate(declined));
    } else if (event instanceof MeasureSet measure) {
      action(measure.action());
      requireText(measure, ActionAgreed.MEASURE, NO_MEASURE);
    } else if (event instanceof ImpactCheckBooked booked) {
      impactOf(booked).ifPresent(validator -> validator.validate(booked));
      requireText(booked, ImpactCheckBooked.METHOD, "Enter how the impact will be checked.");
    } else if (event instanceof ImpactChecked checked) {
      impactOf(checked).ifPresent(validator -> validator.validate(checked));
      requireText(checked, ImpactChecked.EVIDENCE, "Enter what the check found.");
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }

  /** The owner of a step that makes a plan can add what it needs, until the step is done. */
  private boolean isForOwnStep(ActionPlanEvent event) {
    if (event instanceof Recommended recommended) {
      return recommended
          .step()
          .filter(id -> ownPlanSteps(recommended.review()).contains(id))
          .isPresent();
    }
    if (event instanceof ActionAgreed agreed) {
      return agreed.step().filter(id -> ownPlanSteps(agreed.review()).contains(id)).isPresent();
    }
    return event instanceof RecommendationAnswered answered
        && now.plan()
            .recommendation(answered.recommendation())
            .filter(recommendation -> !ownPlanSteps(recommendation.review()).isEmpty())
            .isPresent();
  }

  private List<String> ownPlanSteps(String reviewId) {
    return now.review(reviewId).stream()
        .flatMap(
            review ->
                review.steps().stream()
                    .filter(status -> status.step().items().makesPlan())
                    .filter(
                        status ->
                            status.state() == StepStatus.State.OPEN
                                || status.state() == StepStatus.State.RETURNED)
                    .filter(status -> ownsStep.test(review, status)))
        .map(status -> status.step().id())
        .toList();
  }

  /** The signer of a report need not be in the business unit. */
  private boolean isInSignedReport(ActionPlanEvent event) {
    Optional<String> review = Optional.empty();
    if (event instanceof Recommended recommended && recommended.comesFromReport()) {
      review = Optional.of(recommended.review());
    } else if (event instanceof RecommendationAnswered answered && answered.comesFromReport()) {
      review =
          now.plan()
              .recommendation(answered.recommendation())
              .map(ActionPlan.Recommendation::review);
    }
    return review.filter(this::signsOffReportOf).isPresent();
  }

  private boolean signsOffReportOf(String review) {
    return proposal.events().stream()
        .anyMatch(
            event ->
                event instanceof ReportEvent.ReportSignedOff signed
                    && signed.review().equals(review));
  }

  private boolean isInScrutinyReport(ActionPlanEvent event) {
    return event instanceof Recommended recommended
        && recommended.step().isPresent()
        && now.matter()
            .flatMap(matter -> ScrutinyRules.of(matter.type()).report())
            .equals(recommended.step());
  }

  private Optional<ImpactValidator> impactOf(ActionEvent event) {
    return action(event.action())
        .map(action -> new ImpactValidator(action, proposal.happened().day(), result));
  }

  private void validateReminder(ActionsReminded actionsReminded) {
    if (actionsReminded.actions().isEmpty()) {
      result.addViolation(Reason.input("actions", "Select at least one action."));
    }
    actionsReminded.actions().stream()
        .sorted()
        .flatMap(id -> action(id).stream())
        .filter(action -> !action.state().isOpen())
        .forEach(
            action ->
                result.addViolation(
                    Reason.integrity("actions", "One of these actions is no longer outstanding.")
                        .withRemedy("Select open actions only.")));
  }

  void validateRecommended(Recommended recommended) {
    validateOrigin(recommended.review(), recommended.step());
    requireText(recommended, Recommended.TEXT, "Enter the recommendation.");
    if (now.review(recommended.review())
            .filter(review -> PlanRules.mustSayHow(review.type()))
            .isPresent()
        && !recommended.comesFromReport()
        && !hasText(recommended, Recommended.HOW)) {
      result.addPlanRequirement(
          Reason.input(Recommended.HOW, "Enter how practice should change."),
          PlanRequirements.HOW_GAP);
    }
  }

  void validateAgreed(ActionAgreed actionAgreed) {
    validateOrigin(actionAgreed.review(), actionAgreed.step());
    requireText(actionAgreed, ActionAgreed.TEXT, "Enter the action to be taken.");
    if (hasText(actionAgreed, ActionPlanEvent.Recommended.HOW)) {
      result.addViolation(Reason.input("recommends", "Enter the recommendation."));
    }
    if (actionAgreed
        .recommendation()
        .filter(id -> now.plan().recommendation(id).isEmpty() && !isProposed(id))
        .isPresent()) {
      result.addViolation(
          Reason.integrity("recommendation", "That recommendation is not part of this case.")
              .withRemedy("Select one of this case’s recommendations, or add a new one."));
    }
    if (actionAgreed
        .recommendation()
        .map(this::rewordedBy)
        .flatMap(now.plan()::latestWording)
        .filter(ActionPlan.Recommendation::needsNoAction)
        .isPresent()) {
      result.addViolation(
          Reason.integrity(
                  "recommendation", "That recommendation is recorded as needing no action.")
              .withRemedy("Accept it first."));
    }
    if (now.review(actionAgreed.review()).filter(review -> needsMeasures(review.type())).isPresent()
        && !hasText(actionAgreed, ActionAgreed.MEASURE)) {
      result.addPlanRequirement(
          Reason.input(ActionAgreed.MEASURE, NO_MEASURE), PlanRequirements.MEASURE_GAP);
    }
    if (actionAgreed.answers().get(ActionAgreed.TYPE) instanceof Value.Choice chosen
        && now.review(actionAgreed.review()).stream()
            .flatMap(review -> PlanRules.actionTypesOf(review.type()).stream())
            .noneMatch(type -> type.id().equals(chosen.option()))) {
      result.addViolation(
          Reason.input(ActionAgreed.TYPE, "Select one of this review’s types of action."));
    }
    if (!actionAgreed.answers().containsKey(ActionAgreed.OWNERS)) {
      validateOwner(actionAgreed.agency(), actionAgreed.person());
    }
    if (!actionAgreed.answers().containsKey(ActionAgreed.IMPORTED)) {
      validateDueDate(actionAgreed.dueOn());
    }
  }

  /** New words will keep the response to the recommendation that they are proposed for. */
  private String rewordedBy(String id) {
    return PlanProposals.in(caseFile.journal()).find(id).orElse(null)
            instanceof ProposalEvent.RecommendationProposed made
        ? made.supersedes().orElse(id)
        : id;
  }

  private boolean isProposed(String recommendation) {
    return PlanProposals.in(caseFile.journal())
        .find(recommendation)
        .filter(ProposalEvent.RecommendationProposed.class::isInstance)
        .isPresent();
  }

  private void validateChange(ActionChanged actionChanged, ActionStatus action) {
    if (!action.state().isOpen()) {
      result.addViolation(
          Reason.integrity("action", "This action is no longer open.")
              .withRemedy("Reopen it first."));
    }
    if (actionChanged.agency().equals(action.agency())
        && actionChanged.person().equals(action.person())
        && actionChanged.dueOn().equals(action.by())) {
      result.addViolation(
          Reason.input("by", "The action already has this owner and due date.")
              .withRemedy("Change the owner or the due date."));
    }
    if (!action.isGivenMoreTimeBy(actionChanged) || actionChanged.answers().containsKey(REASON)) {
      requireText(actionChanged, REASON, "Enter a reason for the change.");
    }
    boolean staysShared =
        action.sharedBy().isPresent()
            && actionChanged.agency().isEmpty()
            && actionChanged.person().isEmpty();
    if (!staysShared) {
      validateOwner(actionChanged.agency(), actionChanged.person());
    }
    if (!actionChanged.dueOn().equals(action.by())) {
      validateDueDate(actionChanged.dueOn());
    }
  }

  private void validateReport(ActionReported actionReported, ActionStatus action) {
    PersonId by = proposal.by().person();
    if (!authority.isBusinessUnit(by) && !authority.represents(by, action.agency())) {
      result.addViolation(
          Reason.authority(
                  "Progress on this action can only be updated by "
                      + (action.agency().isEmpty()
                          ? ""
                          : action.ownerIn(framework.register()) + " or ")
                      + "the business unit.")
              .withRemedy("Ask one of them to record it."));
    }
    if (!action.state().isOpen()) {
      result.addViolation(
          Reason.integrity("action", "This action is no longer open.")
              .withRemedy("Ask the business unit to reopen it."));
    }
    requireText(
        actionReported,
        ActionReported.TEXT,
        switch (actionReported.progress()) {
          case COMMITTED -> "Enter how your organisation will carry out the action.";
          case UNDER_WAY -> "Enter what has been done so far.";
          case DONE -> "Enter what was done and what difference it has made.";
          case CANNOT -> "Enter why the action cannot be completed.";
        });
    if (actionReported.progress() == ActionReported.Progress.DONE
        && actionReported
            .doneOn(proposal.happened().day())
            .filter(action.dates()::isOverdue)
            .isPresent()) {
      result.flagLate("It was due on " + LondonTime.format(action.dates().binding()) + ".");
    }
  }

  private void validateResponse(ActionAnswered actionAnswered, ActionStatus action) {
    if (actionAnswered.accepted() && !action.state().waits()) {
      result.addViolation(
          Reason.integrity("action", "This action is not awaiting sign-off.")
              .withRemedy("You can sign it off when its owner has marked it as complete."));
    } else if (!actionAnswered.accepted() && action.state().isOpen()) {
      result.addViolation(Reason.integrity("action", "This action is already open."));
    }
    if (!actionAnswered.accepted()) {
      requireText(actionAnswered, ActionReported.TEXT, "Enter what still needs to be done.");
    } else if (action.state().waits()
        && action.updates().get(action.updates().size() - 1).by().equals(proposal.by().person())) {
      // A business unit may be one person, so this is flagged for the reader and not refused.
      result.note(Optional.empty(), "Signed off by the person who recorded the last update.");
    }
  }

  private Optional<ActionStatus> action(String id) {
    Optional<ActionStatus> action = now.plan().action(id);
    if (action.isEmpty()) {
      result.addViolation(
          Reason.integrity("action", "That action is not part of this case.")
              .withRemedy("Select one of this case’s actions."));
    }
    return action;
  }

  /** Checks that the review exists in the case, and the step if one is given. */
  private void validateOrigin(String review, Optional<String> step) {
    Optional<ReviewStatus> reviewStatus =
        review.equals(ReviewType.OF_CASE) ? Optional.empty() : now.review(review);
    if (reviewStatus.isEmpty()) {
      result.addViolation(
          Reason.integrity("review", "That review is not part of this case.")
              .withRemedy("Select one of this case’s reviews."));
    } else if (step.filter(id -> reviewStatus.get().step(id).isEmpty()).isPresent()) {
      result.addViolation(
          Reason.integrity("step", "That step is not part of this review.")
              .withRemedy("Select a step from “" + reviewStatus.get().type().name() + "”."));
    }
  }

  private void validateOwner(String agency, Optional<PersonId> person) {
    if (!framework.knowsAgency(agency)) {
      String nearest =
          SpellingSuggester.didYouMean(agency, framework.agencies().keySet())
              .map(" "::concat)
              .orElse("");
      result.addViolation(
          Reason.input("agency", "Select the agency responsible for the action." + nearest));
    } else if (person.filter(personId -> !authority.represents(personId, agency)).isPresent()) {
      result.addViolation(
          Reason.integrity(
                  "person",
                  "That person has no role with " + framework.register().agencyName(agency) + ".")
              .withRemedy(
                  "Select a person from that agency, or leave it for the agency to name one."));
    }
    if (person.filter(AccessRecord.of(caseFile.journal()).excluded()::containsKey).isPresent()) {
      result.addViolation(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .withRemedy("Select a different person."));
    }
  }

  private void validateDueDate(LocalDate by) {
    if (by.isBefore(proposal.happened().day())) {
      result.addViolation(
          Reason.integrity("by", LondonTime.format(by) + " is before the date this was agreed.")
              .withRemedy(
                  "Enter a later date. If it was agreed earlier, record it as a past event"
                      + " with that date."));
    }
  }

  private void requireText(JournalEvent event, String answer, String asked) {
    if (!hasText(event, answer)) {
      result.addViolation(Reason.input(answer, asked));
    }
  }

  private static boolean hasText(JournalEvent event, String answer) {
    return event.answers().get(answer) instanceof Value.Text text && !text.text().isBlank();
  }

  /** Whether a type of review agrees an action plan, in which case each action needs a measure. */
  public static boolean needsMeasures(ReviewType type) {
    return type.steps().stream().anyMatch(step -> step.items().fills(StepItems.Makes.ACTIONS));
  }

  /** Validates the partnership's response to a recommendation. */
  private void validateResponse(RecommendationAnswered answered) {
    if (now.plan().recommendation(answered.recommendation()).isEmpty()) {
      result.addViolation(
          Reason.integrity("recommendation", "That recommendation is not part of this case."));
      return;
    }
    if (now.plan()
        .recommendation(answered.recommendation())
        .flatMap(ActionPlan.Recommendation::rewordedAs)
        .isPresent()) {
      result.addViolation(
          Reason.integrity("recommendation", "That recommendation has been reworded.")
              .withRemedy("Respond to its latest wording instead."));
    }
    if (answered.response() == Response.NOT_ACCEPTED
        && now.plan().actionsFor(Optional.of(answered.recommendation())).stream()
            .anyMatch(action -> action.state().isOpen())) {
      result.addViolation(
          Reason.integrity("response", "This recommendation has actions that are still open.")
              .withRemedy("Close them first, or accept the recommendation."));
    }
    answered.supersededBy().ifPresent(other -> validateReplacement(answered, other));
    if (answered.answers().containsKey(RecommendationAnswered.REWORDED)) {
      validateNewWords(answered);
    }
  }

  /** New words always follow the words that they replace, so rewordings cannot form a loop. */
  private void validateNewWords(RecommendationAnswered answered) {
    ActionPlan plan = now.plan();
    ActionPlan.Recommendation earlier =
        plan.recommendation(answered.recommendation()).orElseThrow();
    if (answered.supersededBy().isEmpty()) {
      result.addViolation(
          Reason.input(REPLACEMENT, "Select the recommendation that has the new words."));
    }
    Optional<ActionPlan.Recommendation> later =
        answered.supersededBy().flatMap(plan::recommendation);
    if (later.isEmpty() || answered.comesFromReport()) {
      return;
    }
    List<ActionPlan.Recommendation> both = List.of(earlier, later.get());
    if (later.get().sequence() < earlier.sequence()
        || !later.get().review().equals(earlier.review())) {
      result.addViolation(
          Reason.input(
              REPLACEMENT, "The new words must be a later recommendation of the same review."));
    } else if (plan.response(later.get())
            .or(() -> plan.response(earlier))
            .equals(Optional.of(Response.NOT_ACCEPTED))
        && both.stream()
            .flatMap(made -> plan.actionsFor(Optional.of(made.recommendation())).stream())
            .anyMatch(action -> action.state().isOpen())) {
      result.addViolation(
          Reason.integrity(
                  REPLACEMENT,
                  "One of these recommendations was not accepted, and the other has open actions.")
              .withRemedy("Close the actions first, or accept the recommendation."));
    }
  }

  private void validateReplacement(RecommendationAnswered answered, String other) {
    if (answered.response() != Response.SUPERSEDED) {
      result.addViolation(
          Reason.input(
              REPLACEMENT, "Only select a replacement if the recommendation is superseded."));
    } else if (other.equals(answered.recommendation())
        || now.plan()
            .recommendation(other)
            .filter(
                found -> now.plan().response(found).filter(Response.SUPERSEDED::equals).isEmpty())
            .isEmpty()) {
      result.addViolation(
          Reason.input(
              REPLACEMENT,
              "Select another recommendation in this case that has not been superseded."));
    }
  }
}
