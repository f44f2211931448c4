package org.candour.deploy.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;

/** Appoints a reviewer. */
record CommissionWork(Visit visit) {

  /**
   * Records a candidate and appoints them, unless their quote has opened a step that comes first.
   */
  String appoint(Step.Obligation duty) {
    String review = visit.task().review();
    Optional<String> answer = duty.answers().stream().findFirst().map(Option::id);
    if (candidates().isEmpty()) {
      PersonId person = visit.world().cast().addOutsider();
      Map<String, Value> criteria = new HashMap<>();
      Candidate.criteria(duty, visit.facts())
          .forEach(
              criterion ->
                  criteria.put(
                      criterion.field().id(), new Value.YesNo(!criterion.mustBe().contains("no"))));
      execute(
          EntryBasis.ACT,
          new CommissionCommand.RecordCandidate(
              review,
              "Ottoline Brask",
              Optional.of(Cast.address(person)),
              visit.dice().pick(List.of(400_000L, 2_000_000L)),
              Optional.empty(),
              answer,
              criteria));
      if (visit.reloaded().status().state() != StepStatus.State.OPEN) {
        return "candidate recorded";
      }
    }
    Candidate candidate = candidates().get(0);
    Map<String, Value> answers =
        visit.answers(candidate.remainingQuestions(duty, visit.facts()), answer.orElse(""));
    new DocumentWork(visit).attach(answer.orElse(""), Optional.empty());
    execute(
        visit.basis(visit.requireOffer(Offer.Act.DO)),
        new CommissionCommand.AppointReviewer(
            review,
            candidate.sequence(),
            Optional.empty(),
            Optional.of(Answers.TEXT),
            answers,
            false));
    return "appointed";
  }

  /** Gives access to a reviewer who was appointed before the review was added. */
  String invite() {
    PersonId person = visit.world().cast().addOutsider();
    execute(
        EntryBasis.ACT,
        new CommissionCommand.InviteReviewer(
            visit.task().review(), "Ottoline Brask", Cast.address(person), false));
    return "invited";
  }

  private List<Candidate> candidates() {
    return Commission.in(visit.reloaded().view().history(), visit.task().review()).candidates();
  }

  private void execute(EntryBasis basis, CommissionCommand command) {
    visit.submit(basis, visit.casework().commissions()::execute, command);
  }
}
