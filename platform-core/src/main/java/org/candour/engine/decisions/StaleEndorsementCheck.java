package org.candour.engine.decisions;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * Detects an endorsement whose decision has since changed, because its reasons or a fact it depends
 * on were corrected. The endorser is then asked again.
 */
public record StaleEndorsementCheck(
    CaseFile caseFile, CaseJournalIndex index, ReviewStatus review) {
  public Optional<Attention> check(Step.Endorsement step, StepStatus status) {
    if (status.state() != StepStatus.State.MET || status.sequence().isEmpty()) {
      return Optional.empty();
    }
    long answered = status.sequence().get();
    Optional<StepStatus> decision = review.step(step.of());
    List<KnownEntry> since = index.journal().active().filter(k -> k.sequence() > answered).toList();
    boolean changed =
        !since.isEmpty()
            && (reasonsChanged(since, decision.flatMap(StepStatus::sequence).orElse(0L))
                || factsChanged(since, decision, answered));
    return changed
        ? Optional.of(new Attention(answered, staleReason(status, decision)))
        : Optional.empty();
  }

  private static Reason staleReason(StepStatus status, Optional<StepStatus> decision) {
    return Reason.of(
            status.step().rule(),
            "“"
                + status.step().name()
                + "” was recorded before a change to the information behind “"
                + decision.map(s -> s.step().name()).orElse("the decision")
                + "”.")
        .withRemedy("Ask the person who responded to review their response.");
  }

  private static boolean reasonsChanged(List<KnownEntry> since, long decided) {
    return since.stream()
        .anyMatch(
            k ->
                k.event() instanceof Corrected corrected
                    && corrected.sequence() == decided
                    && !k.entry().isRedaction()
                    && !corrected.field().equals(Corrected.HAPPENED));
  }

  /** A fact that was unknown at the time does not count as a change. */
  private boolean factsChanged(
      List<KnownEntry> since, Optional<StepStatus> decision, long answered) {
    Set<String> read = factsRead(decision).collect(Collectors.toCollection(HashSet::new));
    // A later decision's own answers to the criteria are its judgement, not new information.
    since.stream()
        .filter(
            known ->
                known.event() instanceof DecisionEvent.DecisionMade
                    || known.event() instanceof DecisionEvent.DisagreementSettled)
        .forEach(known -> read.removeAll(known.event().answers().keySet()));
    if (read.isEmpty() || since.stream().allMatch(k -> k.event().answers().isEmpty())) {
      return false;
    }
    Facts then =
        new CaseJournalIndex(
                index.journal().find(answered).orElseThrow().entry().metadata().recorded(),
                caseFile)
            .facts();
    return read.stream().anyMatch(id -> differ(then.of(id).open(), index.facts().of(id).open()));
  }

  private static boolean differ(Value then, Value now) {
    return !then.equals(now)
        && !(then instanceof Value.NotKnown)
        && !(then instanceof Value.Erased)
        && !(now instanceof Value.Erased);
  }

  private Stream<String> factsRead(Optional<StepStatus> decision) {
    Stream<Criterion> tests = review.type().tests().stream().map(WeightedCriterion::criterion);
    Stream<Criterion> options =
        decision.stream()
            .map(StepStatus::step)
            .filter(Step.Decision.class::isInstance)
            .flatMap(step -> ((Step.Decision) step).options().stream())
            .map(DecisionOption::onlyWhen)
            .flatMap(Optional::stream);
    return Stream.concat(tests, options).flatMap(Criterion::factIds);
  }
}
