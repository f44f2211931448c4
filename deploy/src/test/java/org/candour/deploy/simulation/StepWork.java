package org.candour.deploy.simulation;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.tasks.AmendmentTask;
import org.candour.engine.tasks.MissingFacts;

/** Completes a duty, decision or endorsement, on its form or on the page that replaces the form. */
record StepWork(Visit visit) {

  String perform() {
    StepStatus status = visit.status();
    if (status.step() instanceof Step.Obligation duty) {
      return onOwnPage(duty).orElseGet(() -> onForm(Offer.Act.DO));
    }
    if (status.state() == StepStatus.State.WITH_LADDER || status.escalation().isPresent()) {
      return escalate().orElseGet(() -> onForm(Offer.Act.SETTLE_DISAGREEMENT));
    }
    return status.step() instanceof Step.Decision
        ? disagree().orElseGet(() -> onForm(Offer.Act.DECIDE))
        : onForm(Offer.Act.ENDORSE);
  }

  private Optional<String> onOwnPage(Step.Obligation duty) {
    Optional<ReviewDocument> toAmend =
        AmendmentTask.reportOf(visit.task(), visit.view().assessment(), visit.view().history());
    if (toAmend.isPresent()) {
      new DocumentWork(visit).upload(toAmend.map(ReviewDocument::id), Optional.empty());
      return Optional.of("report amended");
    }
    if (duty.opens().isPresent()) {
      visit.execute(opening(duty).replacing(Set.of()));
      return Optional.of("review opened");
    }
    if (duty.publishes().isPresent()
        && ReleaseStatus.of(visit.task().review(), duty.id(), visit.view().history())
            .editions()
            .isEmpty()) {
      return Optional.of(new PublicationWork(visit).advance());
    }
    if (duty.items().makesPlan()
        && visit.task().name().startsWith("Complete the action plan for")) {
      new ActionWork(visit).plan("");
      return Optional.of("actions added");
    }
    if (duty.items().concernsContacts()) {
      return Optional.of(new ContactWork(visit).perform());
    }
    if (duty.items().concernsEachAction()) {
      return Optional.of(new ActionWork(visit).perform());
    }
    if (duty.appoints().isPresent()
        && Commission.in(visit.view().history(), visit.task().review()).current().isEmpty()) {
      CommissionWork work = new CommissionWork(visit);
      return Optional.of(visit.status().doneOutside() ? work.invite() : work.appoint(duty));
    }
    return duty.meetingTask()
        .flatMap(
            task ->
                new MeetingWork(visit.at(visit.task().review(), task.decision()))
                    .prepare(task.kind()));
  }

  /** A review that is already decided has no form. */
  private ReviewCommand.OpenReview opening(Step.Obligation duty) {
    ReviewType next = visit.view().framework().reviews().get(duty.opens().orElseThrow());
    return duty.decidedAs().isPresent()
        ? new ReviewCommand.OpenReview(next.id(), "", Map.of(), Map.of())
        : new ReviewCommand.OpenReview(
            next.id(),
            visit.view().assessment().reviews().get(0).agency(),
            Map.of(),
            visit.world().answers().to(next.referral().questions(), "", visit.facts()));
  }

  private Optional<String> disagree() {
    return visit
        .offer(Offer.Act.RAISE_DISAGREEMENT)
        .filter(offer -> offer.open() && visit.plot().setback())
        .map(
            offer -> {
              visit.execute(
                  new DecisionCommand.RaiseDisagreement(
                      visit.task().review(), offer.step(), Answers.TEXT));
              return "disagreement";
            });
  }

  private Optional<String> escalate() {
    return visit
        .offer(Offer.Act.ESCALATE_DISAGREEMENT)
        .filter(offer -> visit.plot().setback())
        .map(
            offer -> {
              visit.execute(
                  new DecisionCommand.EscalateDisagreement(
                      visit.task().review(),
                      offer.step(),
                      Integer.parseInt(offer.options().get(0).id()),
                      Answers.TEXT));
              return "escalated";
            });
  }

  private String onForm(Offer.Act act) {
    Offer offer = visit.requireOffer(act);
    return Attempts.firstAccepted(
        visit.outcomes(offer), option -> visit.execute(visit.basis(offer), command(offer, option)));
  }

  private CaseCommand command(Offer offer, String option) {
    String review = visit.task().review();
    Map<String, Value> answers = fillIn(offer, option);
    if (visit.status().asksMembers() && visit.basis(offer) == EntryBasis.ACT) {
      DecisionEvent.MemberAgreed.Act act =
          offer.act() == Offer.Act.DECIDE
              ? DecisionEvent.MemberAgreed.Act.DECIDE
              : DecisionEvent.MemberAgreed.Act.ENDORSE;
      return new DecisionCommand.AgreeAsMember(
          review, offer.step(), act, option, Optional.empty(), Optional.empty(), answers);
    }
    return switch (offer.act()) {
      case DECIDE -> new DecisionCommand.Decide(review, offer.step(), option, answers);
      case ENDORSE -> new DecisionCommand.Endorse(review, offer.step(), option, answers);
      case SETTLE_DISAGREEMENT ->
          new DecisionCommand.SettleDisagreement(review, offer.step(), option, answers);
      default ->
          new ProgressCommand.DoStep(
              review,
              offer.step(),
              Optional.empty(),
              Optional.of(option).filter(id -> !id.isEmpty()),
              answers);
    };
  }

  /** Supplies the documents and the plan that the form asks for, and returns its answers. */
  Map<String, Value> fillIn(Offer offer, String option) {
    new DocumentWork(visit).attach(option, Optional.empty());
    new ActionWork(visit).plan(option);
    Map<String, Value> answers = visit.answers(offer.questions(), option);
    visit
        .step()
        .choiceOfCandidate()
        .filter(question -> question.applies(option, visit.facts()))
        .ifPresent(
            question ->
                Commission.in(visit.view().history(), visit.task().review()).candidates().stream()
                    .findFirst()
                    .ifPresent(
                        candidate ->
                            answers.put(question.field().id(), new Value.Text(candidate.name()))));
    return answers;
  }

  String confirmDetails() {
    MissingFacts missing = MissingFacts.of(visit.step(), visit.facts()).orElseThrow();
    Map<String, Value> facts = new TreeMap<>();
    for (String id : missing.ids()) {
      facts.put(id, visit.world().answers().to(visit.view().framework().facts().get(id), Set.of()));
    }
    visit.execute(
        missing.subject().isPresent()
            ? new FamilyCommand.RecordSubject(missing.subject().get(), facts)
            : new ReviewCommand.RecordFacts(facts));
    return missing.subject() + " " + facts;
  }

  /** Has each decision that a correction undermined made again. */
  String reconsider() {
    Set<Long> undermined =
        visit.view().assessment().findings().stream()
            .map(Assessment.Attention::sequence)
            .collect(Collectors.toSet());
    for (ReviewStatus review : visit.view().assessment().all()) {
      for (StepStatus status : review.steps()) {
        // A decision's entry can also complete a duty.
        if (!(status.step() instanceof Step.Obligation)
            && status.sequence().filter(undermined::contains).isPresent()) {
          return new StepWork(visit.at(review.review(), status.step().id())).again();
        }
      }
    }
    throw new Attempts.Refusal(
        "No step offers a way to deal with " + visit.view().assessment().findings());
  }

  private String again() {
    if (visit.offer(Offer.Act.PLAN_MEETING).isEmpty()) {
      return perform();
    }
    new MeetingWork(visit).book();
    return new MeetingWork(visit.reloaded()).hold();
  }
}
