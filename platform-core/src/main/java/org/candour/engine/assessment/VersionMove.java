package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepDeadline.State;
import org.candour.engine.validation.KnownEntry;

/**
 * Keeps a move to another version of the policy from changing the past. A deadline that had been
 * met or missed stays as it was, under the rule that it had, and no other falls before the day of
 * the move. Work that is postponed keeps its first due date.
 *
 * @param before the review just before the move, with later corrections
 * @param move the entry that moved it
 */
public record VersionMove(ReviewStatus before, KnownEntry move, Instant about) {
  private static final List<BiPredicate<StepDeadline, StepDeadline>> LIKENESS =
      List.of(
          (was, is) -> was.dueBefore().equals(is.dueBefore()) && was.target() == is.target(),
          (was, is) -> was.rule().id().equals(is.rule().id()),
          (was, is) -> was.target() == is.target());

  /** Returns the answers that silence had given, where the step can still have them. */
  public Map<String, DeemedAnswer> deemed(ReviewType type) {
    Map<String, DeemedAnswer> deemed = new HashMap<>();
    for (StepStatus step : before.steps()) {
      step.history()
          .silence()
          .filter(
              answer ->
                  type.step(step.step().id()).orElse(null) instanceof Step.Endorsement now
                      && now.outcome(answer.outcome()).isPresent())
          .ifPresent(answer -> deemed.put(step.step().id(), answer));
    }
    return deemed;
  }

  /** Applies the move to steps that were read under the new version. */
  public List<StepStatus> apply(List<StepStatus> steps) {
    return new BypassedSteps(before, steps).apply().stream().map(this::apply).toList();
  }

  private StepStatus apply(StepStatus step) {
    List<StepStatus> was =
        before.step(step.step().id()).stream().flatMap(StepStatus::occurrences).toList();
    List<StepStatus> turns = new ArrayList<>();
    for (StepStatus turn : step.occurrences().toList()) {
      turns.add(
          turn.withDeadlines(
              deadlines(
                  turn, turns.size() < was.size() ? was.get(turns.size()).due() : List.of())));
    }
    StepStatus latest = turns.remove(turns.size() - 1);
    StepStatus.Schedule schedule = latest.schedule();
    return latest.with(
        new StepStatus.Schedule(
            schedule.due(),
            schedule.planned(),
            schedule.subjects(),
            schedule.deaths(),
            turns,
            schedule.withdrawn()));
  }

  private List<StepDeadline> deadlines(StepStatus step, List<StepDeadline> former) {
    List<StepDeadline> unpaired = new ArrayList<>(former);
    Map<Integer, StepDeadline> pairs = new HashMap<>();
    List<StepDeadline> due = step.due();
    for (BiPredicate<StepDeadline, StepDeadline> alike : LIKENESS) {
      for (int at = 0; at < due.size(); at++) {
        StepDeadline is = due.get(at);
        Optional<StepDeadline> match =
            unpaired.stream()
                .filter(
                    was ->
                        (is.agency().isEmpty() || was.agency().equals(is.agency()))
                            && !beginsToBind(was, is)
                            && alike.test(was, is))
                .findFirst();
        if (!pairs.containsKey(at) && match.isPresent()) {
          pairs.put(at, match.get());
          unpaired.remove(match.get());
        }
      }
    }
    List<StepDeadline> all = new ArrayList<>();
    for (int at = 0; at < due.size(); at++) {
      StepDeadline is = due.get(at);
      if (pairs.containsKey(at)) {
        StepDeadline was = pairs.get(at);
        all.add(carried(step.step(), was, withTrueOriginal(step.step(), was, is)));
      } else if (is.met().filter(met -> met.start().isBefore(moved())).isEmpty()) {
        all.add(notBeforeMove(is));
      }
    }
    unpaired.stream().flatMap(was -> abolished(step, was).stream()).forEach(all::add);
    return all;
  }

  /** A date that could not be missed before the move, and now can, is a new limit. */
  private static boolean beginsToBind(StepDeadline was, StepDeadline is) {
    return (was.target() && !is.target())
        || (was.state() == State.NO_LONGER_ASKED && is.state() != State.NO_LONGER_ASKED);
  }

  private static boolean bindsEqually(StepDeadline was, StepDeadline is) {
    return was.target() == is.target()
        && was.rule().national() == is.rule().national()
        && was.rule().level() == is.rule().level();
  }

  /** An extension replaced the date that applied then, whatever the new version would count. */
  private StepDeadline withTrueOriginal(Step step, StepDeadline was, StepDeadline is) {
    boolean sameDate = was.dueBefore().equals(is.dueBefore());
    boolean sameWork =
        was.isOpen() && step.recurrence().isEmpty() && is.anchorSequence() < move.sequence();
    if (is.extendedFrom().isEmpty() || !(sameDate || sameWork)) {
      return is;
    }
    if (was.extendedFrom().isPresent() || (!sameDate && hadPassed(was))) {
      return is.withOriginalOf(was);
    }
    LocalDate day = move.happened().day();
    return !sameDate && is.extendedFrom().get().isBefore(day) ? is.withOriginalOnMove(day) : is;
  }

  private StepDeadline carried(Step step, StepDeadline was, StepDeadline is) {
    boolean sameDate = was.dueBefore().equals(is.dueBefore());
    if (sameDate && bindsEqually(was, is)) {
      return is.succeeding(was);
    }
    if (was.met().isPresent() && was.met().equals(is.met())) {
      return was;
    }
    if (sameDate) {
      return hadPassed(was) ? was.inPlaceOf(is) : is.succeeding(was);
    }

    // Each turn of a repeated step has a date of its own, and so does one that was given more time.
    boolean sameTurn =
        was.met().isEmpty()
            && is.extendedFrom().isEmpty()
            && is.basis().missed().isEmpty()
            && is.anchorSequence() < move.sequence()
            && (step.recurrence().isEmpty() || is.dueBefore().filter(moved()::isBefore).isEmpty());
    if (sameTurn && hadPassed(was)) {
      return was.inPlaceOf(is);
    }
    boolean sameWork = was.isOpen() && step.recurrence().isEmpty();
    return sameWork ? notBeforeMove(is).redatedFrom(was) : notBeforeMove(is);
  }

  /** A limit that the new version lacks stays if it had been met or missed. */
  private Optional<StepDeadline> abolished(StepStatus step, StepDeadline was) {
    if (was.met().isEmpty()) {
      // An agency that has answered has no deadline of its own.
      return was.missedBy(move.happened())
          .filter(
              missed ->
                  hadPassed(was) && was.agency().filter(step.byAgency()::containsKey).isEmpty());
    }
    return Optional.of(was).filter(met -> step.met().equals(was.met()));
  }

  private boolean hadPassed(StepDeadline was) {
    return was.state() == State.OVERDUE || was.state() == State.MISSED;
  }

  private StepDeadline notBeforeMove(StepDeadline is) {
    return is.anchorSequence() < move.sequence()
            && is.dueBefore().filter(due -> !due.isAfter(moved())).isPresent()
        ? is.postponedTo(move.happened().day(), about)
        : is;
  }

  private Instant moved() {
    return move.happened().start();
  }

  /** Returns what the review's figures and history need of its former version. */
  public FormerVersion former(ReviewType type, List<StepStatus> steps, ReviewJournalIndex entries) {
    List<StepStatus> retired = new ArrayList<>(before.retired());
    for (StepStatus was : before.steps()) {
      String id = was.step().id();
      boolean completed = was.state() == StepStatus.State.MET;
      if (type.step(id).isEmpty()) {
        StepStatus ended =
            was.withDeadlines(
                was.due().stream().map(due -> due.overtakenAt(move.happened())).toList());
        if (completed
            || ended.due().stream()
                .anyMatch(due -> due.met().isPresent() || due.state() == State.MISSED)) {
          retired.add(ended);
        }
      } else if (completed
          && entries.reopenedAt(id) < move.sequence()
          && steps.get(type.positionOf(id)).met().isEmpty()
          && !(was.step().owner() instanceof Owner.ByAgency)) {
        retired.add(was);
      }
    }
    return new FormerVersion(before, retired, move.happened().day(), false);
  }
}
