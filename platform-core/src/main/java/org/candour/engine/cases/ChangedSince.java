package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.criteria.Criterion;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.progress.Assessment.Attention;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.Corrected;
import org.candour.pathway.Choice;
import org.candour.pathway.CriteriaTest;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Detects an endorsement whose decision has since changed, because its reasons or a fact it depends
 * on were corrected. The endorser is then asked again.
 */
record ChangedSince(CaseFile caseFile, CaseRecord record, ReviewStanding review) {
  Optional<Attention> its(Step.Endorsement step, StepStanding standing) {
    if (standing.state() != StepStanding.State.MET || standing.place().isEmpty()) {
      return Optional.empty();
    }
    long answered = standing.place().get();
    Optional<StepStanding> decision = review.step(step.of());
    List<KnownEntry> since =
        record.all().stream().filter(k -> k.stands() && k.place() > answered).toList();
    boolean changed =
        !since.isEmpty()
            && (reasons(since, decision.flatMap(StepStanding::place).orElse(0L))
                || facts(since, decision, answered));
    return changed
        ? Optional.of(new Attention(answered, again(standing, decision)))
        : Optional.empty();
  }

  private static Reason again(StepStanding standing, Optional<StepStanding> decision) {
    return Reason.of(
            standing.step().rule(),
            "“"
                + standing.step().name()
                + "” was answered before something was changed on which “"
                + decision.map(s -> s.step().name()).orElse("the decision")
                + "” rests.")
        .toMend("Ask whoever answered to look at it again.");
  }

  private static boolean reasons(List<KnownEntry> since, long decided) {
    return since.stream()
        .anyMatch(
            k ->
                k.what() instanceof Corrected it
                    && it.place() == decided
                    && !it.field().equals(Corrected.HAPPENED));
  }

  /** A fact that was unknown at the time does not count as a change. */
  private boolean facts(List<KnownEntry> since, Optional<StepStanding> decision, long answered) {
    Set<String> read = read(decision).collect(Collectors.toSet());
    if (read.isEmpty() || since.stream().allMatch(k -> k.what().answers().isEmpty())) {
      return false;
    }
    Facts then =
        new CaseRecord(
                record.all().stream()
                    .filter(k -> k.place() == answered)
                    .findFirst()
                    .orElseThrow()
                    .entry()
                    .stamp()
                    .recorded(),
                caseFile)
            .facts();
    return read.stream().anyMatch(id -> differ(then.of(id).open(), record.facts().of(id).open()));
  }

  private static boolean differ(Value then, Value now) {
    return !then.equals(now)
        && !(then instanceof Value.NotKnown)
        && !(then instanceof Value.Erased)
        && !(now instanceof Value.Erased);
  }

  private Stream<String> read(Optional<StepStanding> decision) {
    Stream<Criterion> tests = review.type().tests().stream().map(CriteriaTest::criterion);
    Stream<Criterion> options =
        decision.stream()
            .map(StepStanding::step)
            .filter(Step.Decision.class::isInstance)
            .flatMap(step -> ((Step.Decision) step).options().stream())
            .map(Choice::onlyWhen)
            .flatMap(Optional::stream);
    return Stream.concat(tests, options).flatMap(Criterion::reads);
  }
}
