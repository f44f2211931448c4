package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.Task;

/** A person who has followed a task from their list, with the case as they then saw it. */
record Visit(World world, Plot plot, TenantUser user, CaseView view, Task task) {

  String reference() {
    return view.reference();
  }

  ReviewStatus review() {
    return view.assessment().review(task.review()).orElseThrow();
  }

  StepStatus status() {
    return review().step(task.step()).orElseThrow();
  }

  Step step() {
    return status().step();
  }

  Facts facts() {
    return view.assessment().facts();
  }

  Casework casework() {
    return world.casework();
  }

  Dice dice() {
    return world.dice();
  }

  LocalDate today() {
    return world.clock().today();
  }

  Optional<Offer> offer(Offer.Act act) {
    return review().offers().stream()
        .filter(offer -> offer.step().equals(task.step()) && offer.act() == act)
        .findFirst();
  }

  Offer requireOffer(Offer.Act act) {
    return offer(act)
        .orElseThrow(() -> new Attempts.Refusal("The case has no form to " + act + "."));
  }

  Map<String, Value> answers(List<PathwayQuestion> questions, String option) {
    Map<String, Value> answers = world.answers().to(questions, option, facts());
    for (PathwayQuestion question : questions) {
      plot.favourite(question.field().options().stream().map(offered -> offered.id()).toList())
          .ifPresent(id -> answers.replace(question.field().id(), new Value.Choice(id)));
      if (plot.affirms(question.field().id())) {
        answers.replace(question.field().id(), new Value.YesNo(true));
      }
    }
    return answers;
  }

  /** Returns the outcomes to try. Each comes more than once, because other answers may allow it. */
  List<String> outcomes(Offer offer) {
    return plot.outcomes(review().type(), step(), offer.options()).stream()
        .flatMap(id -> Collections.nCopies(3, id).stream())
        .toList();
  }

  CaseView execute(CaseCommand command) {
    return execute(EntryBasis.ACT, command);
  }

  CaseView execute(EntryBasis basis, CaseCommand command) {
    return submit(basis, casework().cases()::execute, command);
  }

  <C, T> T submit(Attempts.OnCase<C, T> service, C command) {
    return submit(EntryBasis.ACT, service, command);
  }

  <C, T> T submit(EntryBasis basis, Attempts.OnCase<C, T> service, C command) {
    return Attempts.submit(basis, options -> service.apply(user, reference(), command, options));
  }

  /** A page records another party's act as a report. */
  EntryBasis basis(Offer offer) {
    return view.isReportOnly(task.review(), offer) ? EntryBasis.REPORT : EntryBasis.ACT;
  }

  Visit reloaded() {
    return by(user);
  }

  Visit by(TenantUser other) {
    return new Visit(world, plot, other, world.openCase(other, reference()), task);
  }

  /** Returns the same visit, moved on to a step that the task's page links to. */
  Visit at(String review, String step) {
    return new Visit(
        world,
        plot,
        user,
        view,
        new Task(review, step, task.kind(), task.owner(), task.name(), task.timing(), task.rank()));
  }
}
