package org.candour.engine.actions;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates agreeing, changing, reporting on and closing actions. The business unit manages
 * actions, and the responsible agency reports progress. Lateness is flagged.
 */
public record ActionValidator(
    Authority authority,
    Framework framework,
    Assessment now,
    CaseFile caseFile,
    Proposal proposal,
    ValidationResult judgement) {
  private static final String REASON = "reason";

  public void validate(ActionPlanEvent event) {
    if (event instanceof ActionReported actionReported) {
      action(actionReported.action()).ifPresent(action -> validateReport(actionReported, action));
      return;
    }
    if (!authority.isBusinessUnit(proposal.by().person())) {
      judgement.addViolation(
          Reason.authority("The business unit keeps the recommendations and actions of a case.")
              .withRemedy("Ask the business unit to record it."));
    }
    if (event instanceof Recommended recommended) {
      validateOrigin(recommended.review(), recommended.step());
      requireText(recommended, Recommended.TEXT, "Say what is recommended.");
    } else if (event instanceof ActionsReminded actionsReminded) {
      validateReminder(actionsReminded);
    } else if (event instanceof ActionAgreed actionAgreed) {
      validateAgreed(actionAgreed);
    } else if (event instanceof ActionChanged actionChanged) {
      action(actionChanged.action()).ifPresent(action -> validateChange(actionChanged, action));
    } else if (event instanceof ActionAnswered actionAnswered) {
      action(actionAnswered.action()).ifPresent(action -> validateResponse(actionAnswered, action));
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }

  private void validateReminder(ActionsReminded actionsReminded) {
    if (actionsReminded.actions().isEmpty()) {
      judgement.addViolation(Reason.input("actions", "Choose at least one action."));
    }
    actionsReminded.actions().stream()
        .sorted()
        .flatMap(id -> action(id).stream())
        .filter(action -> !action.state().isOpen())
        .forEach(
            action ->
                judgement.addViolation(
                    Reason.integrity("actions", "Nobody owes anything in one of these actions.")
                        .withRemedy("Choose actions that are open.")));
  }

  private void validateAgreed(ActionAgreed actionAgreed) {
    validateOrigin(actionAgreed.review(), actionAgreed.step());
    requireText(actionAgreed, ActionAgreed.TEXT, "Say what is to be done.");
    if (actionAgreed
        .recommendation()
        .filter(id -> now.plan().recommendation(id).isEmpty())
        .isPresent()) {
      judgement.addViolation(
          Reason.integrity("recommendation", "There is no such recommendation in this case.")
              .withRemedy("Choose one of the recommendations of this case, or write a new one."));
    }
    validateOwner(actionAgreed.agency(), actionAgreed.person(), actionAgreed.by());
  }

  private void validateChange(ActionChanged actionChanged, ActionStatus action) {
    if (!action.state().isOpen()) {
      judgement.addViolation(
          Reason.integrity("action", "That action is not open any more.")
              .withRemedy("Open it again first."));
    }
    if (actionChanged.agency().equals(action.agency())
        && actionChanged.person().equals(action.person())
        && actionChanged.by().equals(action.by())) {
      judgement.addViolation(
          Reason.input("by", "That is who has it, and its last day, already.")
              .withRemedy("Choose another owner or another day."));
    }
    requireText(actionChanged, REASON, "Say why it is changed.");
    validateOwner(actionChanged.agency(), actionChanged.person(), actionChanged.by());
  }

  private void validateReport(ActionReported actionReported, ActionStatus action) {
    PersonId by = proposal.by().person();
    if (!authority.isBusinessUnit(by) && !authority.represents(by, action.agency())) {
      judgement.addViolation(
          Reason.authority(
                  "How far this action has come is said by "
                      + framework.register().agencyName(action.agency())
                      + ", or by the business unit.")
              .withRemedy("Ask one of them to record it."));
    }
    if (!action.state().isOpen()) {
      judgement.addViolation(
          Reason.integrity("action", "That action is not open any more.")
              .withRemedy("Ask the business unit to open it again."));
    }
    requireText(
        actionReported,
        ActionReported.TEXT,
        switch (actionReported.progress()) {
          case UNDER_WAY -> "Say what has been done so far.";
          case DONE -> "Say what was done, and what has changed by it.";
          case CANNOT -> "Say why it cannot be done.";
        });
    if (actionReported.progress() == ActionReported.Progress.DONE
        && proposal.happened().day().isAfter(action.by())) {
      judgement.flagLate("It was to be done by " + LondonTime.format(action.by()) + ".");
    }
  }

  private void validateResponse(ActionAnswered actionAnswered, ActionStatus action) {
    if (actionAnswered.accepted() && !action.state().waits()) {
      judgement.addViolation(
          Reason.integrity("action", "Nothing waits to be accepted of that action.")
              .withRemedy("It is accepted once its owner has reported that it is done."));
    } else if (!actionAnswered.accepted() && action.state().isOpen()) {
      judgement.addViolation(Reason.integrity("action", "That action is open already."));
    }
    if (!actionAnswered.accepted()) {
      requireText(actionAnswered, ActionReported.TEXT, "Say what is still to be done.");
    }
  }

  private Optional<ActionStatus> action(String id) {
    Optional<ActionStatus> action = now.plan().action(id);
    if (action.isEmpty()) {
      judgement.addViolation(
          Reason.integrity("action", "There is no such action in this case.")
              .withRemedy("Choose one of the actions of this case."));
    }
    return action;
  }

  /** Checks that the review exists in the case, and the step if one is given. */
  private void validateOrigin(String review, Optional<String> step) {
    Optional<ReviewStatus> reviewStatus =
        review.equals(ReviewType.OF_CASE) ? Optional.empty() : now.review(review);
    if (reviewStatus.isEmpty()) {
      judgement.addViolation(
          Reason.integrity("review", "This case has no such review.")
              .withRemedy("Choose one of the reviews of this case."));
    } else if (step.filter(id -> reviewStatus.get().step(id).isEmpty()).isPresent()) {
      judgement.addViolation(
          Reason.integrity("step", "This review has no such step.")
              .withRemedy(
                  "Choose one of the steps of “" + reviewStatus.get().type().name() + "”."));
    }
  }

  private void validateOwner(String agency, Optional<PersonId> person, LocalDate by) {
    if (!framework.agencies().containsKey(agency)) {
      String nearest =
          SpellingSuggester.didYouMean(agency, framework.agencies().keySet())
              .map(" "::concat)
              .orElse("");
      judgement.addViolation(
          Reason.input("agency", "Choose the agency that is to do it." + nearest));
    } else if (person.filter(who -> !authority.represents(who, agency)).isPresent()) {
      judgement.addViolation(
          Reason.integrity(
                  "person",
                  "That person holds nothing for " + framework.register().agencyName(agency) + ".")
              .withRemedy("Choose somebody of that agency, or let the agency say who does it."));
    }
    if (person.filter(AccessRecord.of(caseFile.journal()).excluded()::containsKey).isPresent()) {
      judgement.addViolation(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .withRemedy("Choose somebody else."));
    }
    if (by.isBefore(proposal.happened().day())) {
      judgement.addViolation(
          Reason.integrity(
                  "by", LondonTime.format(by) + " is before the day on which this happened.")
              .withRemedy(
                  "Give a later day. If it was agreed earlier, record it as a report with the day"
                      + " on which that was."));
    }
  }

  private void requireText(JournalEvent event, String answer, String asked) {
    boolean hasText =
        event.answers().get(answer) instanceof Value.Text text && !text.text().isBlank();
    if (!hasText) {
      judgement.addViolation(Reason.input(answer, asked));
    }
  }
}
