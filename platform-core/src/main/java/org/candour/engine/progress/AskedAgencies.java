package org.candour.engine.progress;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.body.Register;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;

/** Determines which agencies owe an individual answer in one review, in id order. */
public record AskedAgencies(ReviewRecord review, Register register) {

  /**
   * Returns the agencies that a duty applies to, restricted to those that answered an earlier step
   * as its guard requires.
   */
  public SortedSet<String> of(Step step, Owner.ByAgency each) {
    SortedSet<String> asked = new TreeSet<>(each.asked(review.involved(), register));
    List<Guard.After> ways = step.guard().answered();
    if (!ways.isEmpty()) {
      asked.retainAll(
          ways.stream().flatMap(how -> answered(how).stream()).collect(Collectors.toSet()));
    }
    return asked;
  }

  /** Returns the agencies whose latest answer to a step is one of the guard's outcomes. */
  private Set<String> answered(Guard.After how) {
    Set<String> agencies = new HashSet<>();
    for (KnownEntry known : review.of(how.step())) {
      if (known.what() instanceof StepDone it && it.agency().isPresent()) {
        boolean so =
            how.outcomes().isEmpty() || it.answer().filter(how.outcomes()::contains).isPresent();
        agencies.remove(it.agency().get());
        if (so) {
          agencies.add(it.agency().get());
        }
      }
    }
    return agencies;
  }
}
