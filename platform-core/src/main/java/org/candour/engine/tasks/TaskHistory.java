package org.candour.engine.tasks;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.framework.FactUse;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.RecipientResolver;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/** Adjusts a step's task for entries that its status does not show. */
record TaskHistory(CaseFile caseFile, Assessment assessment, ReviewStatus review) {
  /** How long a notice's emails may take before someone should look at them. */
  private static final Duration DELIVERY = Duration.ofHours(1);

  Task applyTo(Task task) {
    StepStatus status = review.step(task.step()).orElseThrow();
    Task triggered = trigger(status.step()).map(task::arisingOn).orElse(task);
    Task dated =
        new ReopenedWork(caseFile.journal(), review)
            .since(task, status.step())
            .map(triggered::arisingOn)
            .orElse(triggered);
    Task due =
        new ResendingTarget(caseFile, review)
            .of(status)
            .map(day -> dated.dueBy(Optional.of(day)))
            .orElse(dated);
    return noticeOnItsWay(task, status.step()).map(sent -> awaitingDelivery(due, sent)).orElse(due);
  }

  /**
   * A step that a delay, a cost, an impact check or a decision's answer opens has not waited since
   * the referral.
   */
  private Optional<LocalDate> trigger(Step step) {
    if (step.dependsOn(RecordFigure.OPEN_DELAYS)) {
      return review.delay().map(Delay::since);
    }
    Stream<KnownEntry> entries = Stream.empty();
    if (step.dependsOn(RecordFigure.BUDGET)) {
      entries =
          caseFile
              .journal()
              .activeEntries(CommissionEvent.CostRecorded.class)
              .filter(
                  known ->
                      known.event() instanceof CommissionEvent.CostRecorded cost
                          && cost.review().equals(review.review()));
    } else if (step.items().isFor(StepItems.ForEach.UNCHANGED_RESULT)) {
      entries = caseFile.journal().activeEntries(ActionPlanEvent.ImpactChecked.class);
    } else if (step.guard().onlyWhen().isPresent()) {
      entries = decisionsAnswering(step.guard().onlyWhen().get());
    }
    return entries.map(known -> known.happened().day()).max(LocalDate::compareTo);
  }

  private Stream<KnownEntry> decisionsAnswering(Criterion condition) {
    return FactUse.leftToDecision(review.type())
        .filter(fact -> condition.factIds().anyMatch(fact::equals))
        .flatMap(
            fact ->
                caseFile
                    .journal()
                    .activeEntries(DecisionEvent.DecisionMade.class)
                    .filter(known -> known.event().answers().containsKey(fact)));
  }

  /** Returns the entry that emailed a notice, if that leaves nobody to be told by other means. */
  private Optional<KnownEntry> noticeOnItsWay(Task task, Step step) {
    if (task.kind() != Task.Kind.DO
        || !(step instanceof Step.Obligation duty)
        || duty.recipients().isEmpty()) {
      return Optional.empty();
    }
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review.review(), step.id()));
    return caseFile
        .journal()
        .active()
        .filter(known -> ReviewStepKey.from(known.event()).equals(key))
        .reduce((earlier, later) -> later)
        .filter(known -> known.sequence() > openedBy(step))
        .filter(
            known ->
                known.event() instanceof ProgressEvent.NoticeSent sent && reachesAll(sent, duty));
  }

  private long openedBy(Step step) {
    return step.guard()
        .prerequisites()
        .flatMap(after -> review.step(after.step()).flatMap(StepStatus::sequence).stream())
        .max(Long::compare)
        .orElse(0L);
  }

  private boolean reachesAll(ProgressEvent.NoticeSent sent, Step.Obligation duty) {
    RecipientResolver recipients = new RecipientResolver(caseFile, assessment, review);
    return sent.to().containsAll(recipients.notifiedBy(duty))
        && duty.recipients().stream()
            .allMatch(
                party ->
                    recipients.unreachable(party).isEmpty()
                        || (party instanceof Owner.WhoeverReferred
                            && sent.to().contains(PersonId.REFERRER)));
  }

  /** Delivery completes the step, so the task returns only if the emails have not gone. */
  private static Task awaitingDelivery(Task task, KnownEntry sent) {
    return new Task(
            task.review(),
            task.step(),
            Task.Kind.CHECK_DELIVERY,
            task.owner(),
            "Check the emails that have not gone: " + task.name(),
            task.timing(),
            task.rank())
        .notBefore(Optional.of(sent.entry().metadata().recorded().plus(DELIVERY)));
  }
}
