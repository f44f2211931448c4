package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.StepDeadline.State;
import org.candour.engine.validation.KnownEntry;

/**
 * Keeps a deferral, a send-back or a replacement from restarting the work that was unfinished. Late
 * work stays late, and all of it keeps its first due date. Work that was finished and is asked for
 * again is new, and so is each round of a matter.
 *
 * @param before the review just before the entry, with later corrections
 * @param entry the deferral, send-back or replacement
 * @param entries the review's entries that count now
 */
public record Reopening(
    ReviewStatus before, KnownEntry entry, ReviewJournalIndex entries, Instant about) {

  /** Returns the latest entry whose outcome has any step taken again. */
  public static Optional<KnownEntry> latest(ReviewType type, ReviewJournalIndex review) {
    return all(type, review).max(Comparator.comparing(KnownEntry::sequence));
  }

  /** Returns every such entry, in no particular order. */
  public static Stream<KnownEntry> all(ReviewType type, ReviewJournalIndex review) {
    Stream<KnownEntry> byOutcome =
        type.steps().stream()
            .filter(step -> !type.isMatter() && !(step instanceof Step.Obligation))
            .flatMap(step -> review.of(step.id()).stream().filter(known -> repeats(step, known)));
    return Stream.concat(byOutcome, review.decidedAgain().stream());
  }

  private static boolean repeats(Step step, KnownEntry known) {
    return ReviewJournalIndex.outcomeOf(known.event())
        .filter(outcome -> !StepGraph.repeatedAfter(step, outcome).isEmpty())
        .isPresent();
  }

  /**
   * Returns a replaced review with only the returns that it still awaited, each restated as the
   * same agency's first return to the review that took its place.
   */
  public static ReviewStatus restated(
      ReviewStatus replaced, ReviewType type, List<StepStatus> steps) {
    return replaced.with(
        steps.stream()
            .filter(step -> type.asksForReturn(step.step()))
            .limit(1)
            .map(
                step ->
                    step.withDeadlines(
                        step.agencies().stream()
                            .flatMap(agency -> restated(replaced, step, agency).stream())
                            .toList()))
            .toList());
  }

  private static Optional<StepDeadline> restated(
      ReviewStatus replaced, StepStatus step, String agency) {
    Optional<StepDeadline> own = step.due().stream().filter(due -> !due.target()).findFirst();
    return replaced.steps().stream()
        .filter(was -> replaced.type().asksForReturn(was.step()))
        .map(was -> new AgencyReturn(replaced, was, agency))
        .filter(owed -> owed.status().isOwed())
        .flatMap(owed -> owed.deadline().stream())
        .min(StepDeadline.SOONEST)
        .flatMap(
            was ->
                own.map(
                    is ->
                        new StepDeadline(
                            is.requirement(),
                            was.party(),
                            was.basis(),
                            was.dueBefore(),
                            was.message(),
                            was.state(),
                            was.met())));
  }

  /** Applies it to steps whose deadlines were counted afresh. */
  public List<StepStatus> apply(List<StepStatus> steps) {
    return steps.stream().map(step -> apply(step, steps)).toList();
  }

  private StepStatus apply(StepStatus step, List<StepStatus> all) {
    List<StepDeadline> due = new ArrayList<>(step.due());
    for (StepDeadline was : unfinished(step)) {
      if (was.agency().filter(step.byAgency()::containsKey).isPresent()) {
        due.replaceAll(is -> is.met().isPresent() ? withAnswer(was, is) : is);
        continue;
      }
      Optional<StepDeadline> is = counterpart(was, due);
      if (is.isPresent()) {
        StepDeadline carried = carried(was, is.get());
        due.set(
            due.indexOf(is.get()),
            released(step, was, all).map(carried::overtakenAt).orElse(carried));
      } else if (!entries.isGivenDateAfter(was, entry.sequence())) {
        released(step, was, all).flatMap(was::missedBy).ifPresent(due::add);
      }
    }
    return due.equals(step.due()) ? step : step.withDeadlines(due);
  }

  /** Returns the step's deadlines that were running, unless what it owes now is other work. */
  private List<StepDeadline> unfinished(StepStatus now) {
    Step step = now.step();
    if (step.recurrence().isPresent()
        || (StepItemsReader.handles(step) && step.items().people().isEmpty())
        || decidingStep().map(Step::id).filter(step.id()::equals).isPresent()
        || entries.reopenedAt(step.id()) > entry.sequence()) {
      return List.of();
    }
    boolean answersWhatIsRedone = step instanceof Step.Endorsement || step.signsOffDocument();
    return before.step(step.id()).stream()
        .filter(was -> was.earlier().size() == now.earlier().size())
        .flatMap(was -> was.due().stream())
        .filter(was -> was.isOpen() && was.firstDay().isPresent())
        .filter(was -> was.agency().isPresent() || !(step.owner() instanceof Owner.ByAgency))
        .filter(was -> !answersWhatIsRedone || was.calculation().isEmpty())
        .toList();
  }

  private static Optional<StepDeadline> counterpart(StepDeadline was, List<StepDeadline> due) {
    return due.stream()
        .filter(is -> is.agency().equals(was.agency()) && isSameLimit(was, is))
        .max(Comparator.comparing(is -> is.dueBefore().equals(was.dueBefore())));
  }

  private static boolean isSameLimit(StepDeadline was, StepDeadline is) {
    return was.rule().id().equals(is.rule().id()) && was.target() == is.target();
  }

  private StepDeadline carried(StepDeadline was, StepDeadline is) {
    return keepsDate(was, is) ? was.continuedAs(is, about) : is.succeeding(was);
  }

  /** Only work that is not late can wait for a new decision or draft, and count from that. */
  private boolean keepsDate(StepDeadline was, StepDeadline is) {
    if (was.dueBefore().isEmpty()
        || was.dueBefore().equals(is.dueBefore())
        || entries.isGivenDateAfter(was, entry.sequence())) {
      return false;
    }
    boolean lostGivenDate =
        was.calculation().isEmpty()
            || (is.day().isPresent() && was.extendedFrom().equals(is.day()));
    return was.state() == State.OVERDUE
        || lostGivenDate
        || (isDeferral() && entries.reopenedAt(was.step()) == entry.sequence());
  }

  /** A completed step has one deadline for all its agencies, which shows any late return. */
  private StepDeadline withAnswer(StepDeadline was, StepDeadline is) {
    if (!isSameLimit(was, is) || !keepsDate(was, is) || is.state() == State.MET_LATE) {
      return is;
    }
    return entries
        .answersOf(was.agency().orElseThrow(), was.step())
        .findFirst()
        .filter(answer -> was.missedBy(answer.happened()).isPresent())
        .map(answer -> was.inPlaceOf(is))
        .orElse(is);
  }

  /** Returns when the work stopped being owed, if it has without being done. */
  private Optional<EventTime> released(StepStatus step, StepDeadline was, List<StepStatus> all) {
    Optional<KnownEntry> closure = was.agency().map(entries.closedReturns(was.step())::get);
    if (closure.isPresent() || step.state() != StepStatus.State.NOT_ASKED) {
      return closure.map(KnownEntry::happened);
    }
    return step.step()
        .guard()
        .neededUntil()
        .flatMap(id -> all.stream().filter(other -> other.step().id().equals(id)).findFirst())
        .flatMap(StepStatus::met)
        .or(() -> Optional.of(entry.happened()));
  }

  private boolean isDeferral() {
    return decidingStep()
        .filter(step -> !step.signsOffDocument())
        .flatMap(step -> ReviewJournalIndex.outcomeOf(entry.event()).filter(step::goesBack))
        .isPresent();
  }

  private Optional<Step> decidingStep() {
    return ReviewJournalIndex.completedBy(entry.event())
        .filter(key -> key.review().equals(before.review()))
        .flatMap(key -> before.type().step(key.step()));
  }
}
