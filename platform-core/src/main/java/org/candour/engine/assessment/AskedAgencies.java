package org.candour.engine.assessment;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.body.Register;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.engine.validation.KnownEntry;

/** Determines which agencies owe an individual answer in one review, in id order. */
public record AskedAgencies(ReviewJournalIndex review, Register register) {

  /**
   * Returns the agencies that a duty applies to, restricted to those that answered an earlier step
   * as its guard requires.
   */
  public SortedSet<String> of(Step step, Owner.ByAgency each) {
    if (review.isDoneOutside(step.id())) {
      return new TreeSet<>();
    }
    SortedSet<String> asked = new TreeSet<>(each.asked(review.involved(), register));
    List<StepGuard.After> ways = step.guard().answered();
    if (!ways.isEmpty()) {
      asked.retainAll(
          ways.stream().flatMap(how -> answered(how).stream()).collect(Collectors.toSet()));
    }
    return asked;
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
