package org.candour.deploy.simulation;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.validation.KnownEntry;

/**
 * Counts what went wrong in a case by watching it, act by act. It reads only the entries and the
 * due dates that were shown while work was owed.
 */
final class TalliedExceptions {
  private record Return(String review, String step, String agency) {}

  private final Set<Return> askedInTime = new HashSet<>();
  private final Map<Return, Instant> owed = new HashMap<>();
  private final Set<Return> late = new HashSet<>();

  /** The first date that each return was overdue for, until it came, ended or got more time. */
  private final Map<Return, Instant> missed = new HashMap<>();

  private final Map<ReviewStepKey, Long> notDone = new HashMap<>();
  private final List<CaseState> states = new ArrayList<>();
  private Optional<LocalDate> earliestNationalDate = Optional.empty();
  private boolean sawNationalLimitPass;
  private long corrections;

  /** Call it after each act. */
  void watch(CaseState state) {
    states.add(state);
    watchWorkNotDone(state);
    earliestNationalDate =
        Stream.concat(
                earliestNationalDate.stream(),
                state.assessment().reviews().stream()
                    .flatMap(review -> NationalDeadline.of(review, state.assessment()).stream())
                    .map(NationalDeadline::due))
            .min(Comparator.naturalOrder());
    owed.forEach(
        (asked, due) -> {
          if (!state.now().isBefore(due)) {
            late.add(asked);
          }
        });
    Map<Return, Instant> wasOwed = Map.copyOf(owed);
    owed.clear();
    for (AgencyReturn each : AgencyReturn.in(state.assessment())) {
      Return asked = new Return(each.review().review(), each.duty().id(), each.agency());
      each.deadline()
          .filter(due -> each.status().isOwed() && each.review().type().asksForReturn(each.duty()))
          .flatMap(StepDeadline::dueBefore)
          .ifPresent(
              due -> {
                if (state.now().isBefore(due)) {
                  askedInTime.add(asked);
                }
                if (askedInTime.contains(asked)) {
                  owed.put(asked, due);
                }
              });
    }
    watchMissedDates(wasOwed, state);
    sawNationalLimitPass |=
        earliestNationalDate.filter(LondonTime.dayOf(state.now())::isAfter).isPresent();
    sawNationalLimitPass |=
        state
            .assessment()
            .steps()
            .flatMap(StepStatus::occurrences)
            .flatMap(step -> step.due().stream())
            .anyMatch(
                due ->
                    due.rule().national()
                        && (due.wasLate() || due.state() == StepDeadline.State.OVERDUE));
  }

  /** A date that is corrected, or is brought forward, is still the same deadline. */
  private void watchMissedDates(Map<Return, Instant> wasOwed, CaseState state) {
    long before = corrections;
    corrections =
        state.file().journal().stream()
            .filter(entry -> entry.event() instanceof CorrectionEvent.Corrected)
            .count();
    wasOwed.forEach(
        (asked, due) -> {
          if (corrections == before && !state.now().isBefore(due) && !isOwedBy(asked, due)) {
            missed.putIfAbsent(asked, due);
          }
        });
  }

  private boolean isOwedBy(Return asked, Instant due) {
    return !owed.getOrDefault(asked, Instant.MAX).isAfter(due);
  }

  /** Returns when a review's returns fell late. One that is owed again is overdue instead. */
  Stream<Instant> missedReturns(ReviewStatus review) {
    return missed.entrySet().stream()
        .filter(each -> each.getKey().review().equals(review.review()))
        .filter(each -> !isOwedBy(each.getKey(), each.getValue()))
        .map(Map.Entry::getValue);
  }

  /** Notes the decision after which each step first read "Not done". */
  private void watchWorkNotDone(CaseState state) {
    for (ReviewStatus review : state.assessment().reviews()) {
      review.steps().stream()
          .filter(step -> step.notDone() && review.type().hasExceptions())
          .forEach(
              step ->
                  notDone.putIfAbsent(
                      new ReviewStepKey(review.review(), step.step().id()),
                      step.skip().orElseThrow().decision()));
    }
  }

  /** Watching cannot tell whether work that was recorded afterwards had been done in time. */
  private boolean wasAnyRecordedLater(CaseState state) {
    return notDone.keySet().stream()
        .flatMap(key -> state.assessment().step(key.review(), key.step()).stream())
        .anyMatch(step -> step.met().isPresent());
  }

  /** Returns the states since the last call, after the last of those before. */
  List<CaseState> takeStates() {
    List<CaseState> taken = List.copyOf(states);
    states.subList(0, Math.max(0, states.size() - 1)).clear();
    return taken;
  }

  /** Returns how many exceptions of some details the case has, where watching it can tell. */
  Map<Set<Detail>, Long> count(CaseState state) {
    watch(state);
    List<KnownEntry> acts = state.file().journal().active().toList();
    Map<Set<Detail>, Long> counts = new HashMap<>();
    if (acts.stream()
        .noneMatch(act -> act.isOutside() || act.event() instanceof CorrectionEvent.Corrected)) {
      counts.put(Set.of(Detail.RETURN_LATE, Detail.RETURN_NOT_SENT), (long) late.size());
      if (!wasAnyRecordedLater(state)) {
        counts.put(Set.of(Detail.WORK_NOT_DONE), notDone.values().stream().distinct().count());
      }
    }
    if (!sawNationalLimitPass) {
      counts.put(Set.of(Detail.NATIONAL_LIMIT_MISSED), 0L);
    }
    if (acts.stream().noneMatch(act -> act.event() instanceof ProgressEvent.DeadlineExtended)) {
      counts.put(Set.of(Detail.FIRST_LIMIT_EXTENDED, Detail.NATIONAL_LIMIT_EXTENDED), 0L);
    }
    counts.put(
        Set.of(
            Detail.OVERRIDE_AT_DECISION,
            Detail.OVERRIDE_ELSEWHERE,
            Detail.AGAINST_CRITERIA,
            Detail.INQUORATE),
        acts.stream()
            .filter(act -> !(act.event() instanceof ReviewEvent.CaseVoided))
            .flatMap(
                act ->
                    act.entry().verdict().marks().stream()
                        .filter(
                            flag ->
                                flag.kind() == EntryFlag.Kind.OVERRIDDEN
                                    || DecisionOptions.isAgainstPolicy(flag))
                        .map(DecisionOptions::isAgainstPolicy)
                        .distinct())
            .count());
    counts.put(
        Set.of(Detail.MEMBER_DISSENT),
        acts.stream()
            .filter(act -> act.event() instanceof DecisionEvent.DisagreementRaised)
            .map(act -> ReviewStepKey.from(act.event()))
            .distinct()
            .count());
    return counts;
  }
}
