package org.candour.engine.involved;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.ActionsReminded;
import org.candour.journal.Happening.Recommended;
import org.candour.journal.OnAction;
import org.candour.pathway.ReviewType;
import org.candour.rule.Nearest;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Validates agreeing, changing, reporting on and closing actions. The business unit manages
 * actions, and the responsible agency reports progress. Lateness is flagged.
 */
public record ActionJudge(
    Authority authority,
    Framework framework,
    Assessment now,
    CaseFile caseFile,
    Proposal proposal,
    Judgement judgement) {
  private static final String REASON = "reason";

  /** Returns whether the event is about actions or recommendations. */
  public static boolean hears(Happening what) {
    return what instanceof OnAction
        || what instanceof Recommended
        || what instanceof ActionsReminded;
  }

  public void judge(Happening what) {
    if (what instanceof ActionReported it) {
      action(it.action()).ifPresent(its -> reported(it, its));
      return;
    }
    if (!authority.runs(proposal.by().person())) {
      judgement.against(
          Reason.authority("The business unit keeps the recommendations and actions of a case.")
              .toMend("Ask the business unit to record it."));
    }
    if (what instanceof Recommended it) {
      from(it.review(), it.step());
      says(it, Recommended.TEXT, "Say what is recommended.");
    } else if (what instanceof ActionsReminded it) {
      reminded(it);
    } else if (what instanceof ActionAgreed it) {
      agreed(it);
    } else if (what instanceof ActionChanged it) {
      action(it.action()).ifPresent(its -> changed(it, its));
    } else if (what instanceof ActionAnswered it) {
      action(it.action()).ifPresent(its -> answered(it, its));
    }
  }

  private void reminded(ActionsReminded it) {
    if (it.actions().isEmpty()) {
      judgement.against(Reason.input("actions", "Choose at least one action."));
    }
    it.actions().stream()
        .sorted()
        .flatMap(id -> action(id).stream())
        .filter(its -> !its.state().isOpen())
        .forEach(
            its ->
                judgement.against(
                    Reason.integrity("actions", "Nobody owes anything in one of these actions.")
                        .toMend("Choose actions that are open.")));
  }

  private void agreed(ActionAgreed it) {
    from(it.review(), it.step());
    says(it, ActionAgreed.TEXT, "Say what is to be done.");
    if (it.recommendation().filter(id -> now.plan().recommendation(id).isEmpty()).isPresent()) {
      judgement.against(
          Reason.integrity("recommendation", "There is no such recommendation in this case.")
              .toMend("Choose one of the recommendations of this case, or write a new one."));
    }
    owner(it.agency(), it.person(), it.by());
  }

  private void changed(ActionChanged it, ActionStanding its) {
    if (!its.state().isOpen()) {
      judgement.against(
          Reason.integrity("action", "That action is not open any more.")
              .toMend("Open it again first."));
    }
    if (it.agency().equals(its.agency())
        && it.person().equals(its.person())
        && it.by().equals(its.by())) {
      judgement.against(
          Reason.input("by", "That is who has it, and its last day, already.")
              .toMend("Choose another owner or another day."));
    }
    says(it, REASON, "Say why it is changed.");
    owner(it.agency(), it.person(), it.by());
  }

  private void reported(ActionReported it, ActionStanding its) {
    PersonId by = proposal.by().person();
    if (!authority.runs(by) && !authority.speaksFor(by, its.agency())) {
      judgement.against(
          Reason.authority(
                  "How far this action has come is said by "
                      + framework.register().agencyName(its.agency())
                      + ", or by the business unit.")
              .toMend("Ask one of them to record it."));
    }
    if (!its.state().isOpen()) {
      judgement.against(
          Reason.integrity("action", "That action is not open any more.")
              .toMend("Ask the business unit to open it again."));
    }
    says(
        it,
        ActionReported.TEXT,
        switch (it.progress()) {
          case UNDER_WAY -> "Say what has been done so far.";
          case DONE -> "Say what was done, and what has changed by it.";
          case CANNOT -> "Say why it cannot be done.";
        });
    if (it.progress() == ActionReported.Progress.DONE
        && proposal.happened().day().isAfter(its.by())) {
      judgement.late("It was to be done by " + Civil.words(its.by()) + ".");
    }
  }

  private void answered(ActionAnswered it, ActionStanding its) {
    if (it.accepted() && !its.state().waits()) {
      judgement.against(
          Reason.integrity("action", "Nothing waits to be accepted of that action.")
              .toMend("It is accepted once its owner has reported that it is done."));
    } else if (!it.accepted() && its.state().isOpen()) {
      judgement.against(Reason.integrity("action", "That action is open already."));
    }
    if (!it.accepted()) {
      says(it, ActionReported.TEXT, "Say what is still to be done.");
    }
  }

  private Optional<ActionStanding> action(String id) {
    Optional<ActionStanding> its = now.plan().action(id);
    if (its.isEmpty()) {
      judgement.against(
          Reason.integrity("action", "There is no such action in this case.")
              .toMend("Choose one of the actions of this case."));
    }
    return its;
  }

  /** Checks that the review exists in the case, and the step if one is given. */
  private void from(String review, Optional<String> step) {
    Optional<ReviewStanding> its =
        review.equals(ReviewType.OF_CASE) ? Optional.empty() : now.review(review);
    if (its.isEmpty()) {
      judgement.against(
          Reason.integrity("review", "This case has no such review.")
              .toMend("Choose one of the reviews of this case."));
    } else if (step.filter(id -> its.get().step(id).isEmpty()).isPresent()) {
      judgement.against(
          Reason.integrity("step", "This review has no such step.")
              .toMend("Choose one of the steps of “" + its.get().type().name() + "”."));
    }
  }

  private void owner(String agency, Optional<PersonId> person, LocalDate by) {
    if (!framework.agencies().containsKey(agency)) {
      String nearest =
          Nearest.question(agency, framework.agencies().keySet()).map(" "::concat).orElse("");
      judgement.against(Reason.input("agency", "Choose the agency that is to do it." + nearest));
    } else if (person.filter(who -> !authority.speaksFor(who, agency)).isPresent()) {
      judgement.against(
          Reason.integrity(
                  "person",
                  "That person holds nothing for " + framework.register().agencyName(agency) + ".")
              .toMend("Choose somebody of that agency, or let the agency say who does it."));
    }
    if (person.filter(AccessRecord.of(caseFile.journal()).excluded()::containsKey).isPresent()) {
      judgement.against(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .toMend("Choose somebody else."));
    }
    if (by.isBefore(proposal.happened().day())) {
      judgement.against(
          Reason.integrity("by", Civil.words(by) + " is before the day on which this happened.")
              .toMend(
                  "Give a later day. If it was agreed earlier, record it as a report with the day"
                      + " on which that was."));
    }
  }

  private void says(Happening what, String answer, String asked) {
    boolean said = what.answers().get(answer) instanceof Value.Text text && !text.text().isBlank();
    if (!said) {
      judgement.against(Reason.input(answer, asked));
    }
  }
}
