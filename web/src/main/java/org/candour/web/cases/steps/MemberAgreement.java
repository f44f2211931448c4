package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.DecisionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberResponses;

/** Handles an action that belongs to a body, to which its members agree individually. */
record MemberAgreement(CaseView view, StepForm.Target target, Act act, StepStatus status) {

  boolean applies() {
    return !bodies().isEmpty();
  }

  private List<Owner> bodies() {
    List<Owner> owners =
        switch (act) {
          case DECIDE -> status.asksMembers() ? List.of(status.step().owner()) : List.of();
          case ENDORSE -> List.of(status.step().owner());
          case EXTEND -> status.step().limits().stream().flatMap(TimeLimit::grantors).toList();
          case SETTLE_DISAGREEMENT -> status.takenBy(view.assessment().facts()).stream().toList();
          default -> List.of();
        };
    return owners.stream().allMatch(Owner.OfBody.class::isInstance) ? owners : List.of();
  }

  DecisionCommand.AgreeAsMember agree(
      String to, Optional<LocalDate> until, Optional<String> reason, Map<String, Value> answers) {
    MemberAgreed.Act agreedAct =
        switch (act) {
          case DECIDE -> MemberAgreed.Act.DECIDE;
          case ENDORSE -> MemberAgreed.Act.ENDORSE;
          case EXTEND -> MemberAgreed.Act.EXTEND;
          default -> MemberAgreed.Act.SETTLE;
        };
    return new DecisionCommand.AgreeAsMember(
        target.review(), target.step(), agreedAct, to, until, reason, answers);
  }

  /** Explains how the body agrees, and lists which members have agreed to what so far. */
  List<String> explanation() {
    if (!applies()) {
      return List.of();
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "This is for "
            + bodies().get(0).displayText()
            + " to decide. Each member responds here, and the decision takes effect when enough members agree. The business unit can record a decision that has already been made.");
    if (act != Act.EXTEND && !status.step().askedQuestions().isEmpty()) {
      sentences.add("The decision is recorded with the answers of the last member to agree to it.");
    }
    long since = MemberResponses.lastOutcome(view.history(), target.review(), status.step());
    view.history().stream()
        .filter(entry -> entry.sequence() > since)
        .filter(
            entry ->
                entry.event() instanceof MemberAgreed agreed
                    && agreed.review().equals(target.review())
                    && agreed.step().equals(target.step()))
        .forEach(
            entry ->
                sentences.add(
                    PersonNames.nameOf(view.names(), entry.metadata().by().person(), "A member")
                        + ". "
                        + view.formatter().of(entry).title()
                        + "."));
    return sentences;
  }
}
