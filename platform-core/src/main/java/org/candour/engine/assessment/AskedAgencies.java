package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.body.Register;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.engine.validation.KnownEntry;

/** Determines which agencies owe an individual answer in one review, in id order. */
public record AskedAgencies(ReviewType type, ReviewJournalIndex review, Register register) {

  /**
   * Returns the agencies that a duty applies to, restricted to those that answered an earlier step
   * as its guard requires.
   */
  public SortedSet<String> of(Step step, Owner.ByAgency each) {
    if (review.isDoneOutside(step.id())) {
      return new TreeSet<>();
    }
    SortedSet<String> asked = new TreeSet<>(each.asked(involvedInTime(step), register));
    asked.removeIf(agency -> review.isLeftOut(step.id(), agency));
    List<StepGuard.After> ways = step.guard().answered();
    if (!ways.isEmpty()) {
      asked.retainAll(
          ways.stream().flatMap(how -> answered(how).stream()).collect(Collectors.toSet()));
    }
    return asked;
  }

  /** Leaves out any agency that joined the review after the step had stopped asking for answers. */
  private Set<String> involvedInTime(Step step) {
    Optional<Long> end = endOfRequests(step);
    if (end.isEmpty()) {
      return review.involved();
    }
    Set<String> agencies = new HashSet<>(review.involved());
    review.firstNamedAfter(end.get()).stream()
        .filter(agency -> !tookPart(agency, step, end.get()))
        .forEach(agencies::remove);
    return agencies;
  }

  /**
   * Returns the entry of the decision that a step was needed for, or of a later report that could
   * use it.
   */
  private Optional<Long> endOfRequests(Step step) {
    Optional<Long> decided = step.guard().neededUntil().flatMap(this::completion);
    List<String> sending = type.report().map(ReportTemplate::sentAt).orElse(List.of());
    if (decided.isEmpty() || sending.isEmpty()) {
      return decided;
    }
    return sending.stream()
        .flatMap(id -> completion(id).stream())
        .min(Comparator.naturalOrder())
        .map(sent -> Math.max(sent, decided.get()));
  }

  private Optional<Long> completion(String step) {
    return review.of(step).stream()
        .filter(known -> ReviewJournalIndex.completedBy(known.event()).isPresent())
        .map(KnownEntry::sequence)
        .max(Comparator.naturalOrder());
  }

  /** An agency can join a review by its own answer, before anyone names it. */
  private boolean tookPart(String agency, Step step, long end) {
    return review.answersOf(agency, step.id()).findAny().isPresent()
        || type.steps().stream()
            .flatMap(other -> review.answersOf(agency, other.id()))
            .anyMatch(known -> known.sequence() < end);
  }

  /** Returns the agencies whose latest answer to a step is one of the guard's outcomes. */
  private Set<String> answered(StepGuard.After how) {
    if (review.isDoneOutside(how.step())) {
      // The answers are not on record, so the business unit selects the agencies.
      return review.involved();
    }
    Set<String> agencies = new HashSet<>();
    for (KnownEntry known : review.of(how.step())) {
      if (known.event() instanceof StepDone stepDone && stepDone.agency().isPresent()) {
        boolean so =
            how.outcomes().isEmpty()
                || stepDone.answer().filter(how.outcomes()::contains).isPresent();
        agencies.remove(stepDone.agency().get());
        if (so) {
          agencies.add(stepDone.agency().get());
        }
      }
    }
    return agencies;
  }
}
