package org.candour.engine.underway;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PastStep;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * What the business unit states about a review that began outside the service.
 *
 * @param referral the events that a referral of it would record
 * @param finishedStages the names of the stages whose other steps were done, on days not given
 */
public record PastWork(
    List<JournalEvent> referral,
    LocalDate received,
    List<PastStep> steps,
    List<String> finishedStages) {
  /** The field that a refusal of the referral's date names. */
  public static final String RECEIVED = "received";

  public PastWork {
    referral = List.copyOf(referral);
    steps = List.copyOf(steps);
    finishedStages = List.copyOf(finishedStages);
  }

  Optional<PastStep> of(ListedStep listed) {
    return steps.stream().filter(listed::is).findFirst();
  }

  /** Returns the latest of the given steps that must come before this one. */
  Optional<PastStep> lastBefore(ListedStep listed, ReviewType pathway) {
    Set<String> earlier = new HashSet<>();
    collectEarlier(listed.step(), pathway, earlier);
    return steps.stream()
        .filter(past -> past.ofCase() == listed.ofCase() && earlier.contains(past.step()))
        .max(Comparator.comparing(PastStep::on));
  }

  /** Of several alternatives, only the first to be done must come before. */
  private void collectEarlier(Step step, ReviewType pathway, Set<String> earlier) {
    List<String> direct = new ArrayList<>();
    step.guard().after().forEach(after -> direct.add(after.step()));
    steps.stream()
        .filter(
            past -> step.guard().either().stream().anyMatch(way -> way.step().equals(past.step())))
        .min(Comparator.comparing(PastStep::on))
        .ifPresent(first -> direct.add(first.step()));
    if (step instanceof Step.Endorsement endorsement) {
      direct.add(endorsement.of());
    }
    for (String id : direct) {
      if (earlier.add(id)) {
        collectEarlier(pathway.step(id).orElseThrow(), pathway, earlier);
      }
    }
  }
}
