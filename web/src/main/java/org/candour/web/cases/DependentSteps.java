package org.candour.web.cases;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.StepGraph;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** Finds the completed steps that relied on an earlier entry. Withdrawing it reopens none. */
public record DependentSteps(CaseView view) {

  /** Returns the steps that were completed later and depend on the step that this entry met. */
  public List<StepStatus> of(JournalEntry entry) {
    return status(entry).flatMap(StepStatus::sequence).equals(Optional.of(entry.sequence()))
        ? completedAfter(entry).toList()
        : List.of();
  }

  /** Returns the steps that were completed for a decision that was withdrawn and not repeated. */
  public List<StepStatus> outdated() {
    return view.history().stream()
        .filter(JournalEntry::effective)
        .flatMap(this::outdatedBy)
        .distinct()
        .toList();
  }

  private Stream<StepStatus> outdatedBy(JournalEntry withdrawal) {
    if (!(withdrawal.event() instanceof Corrected corrected)
        || !corrected.field().equals(Corrected.WITHDRAWN)) {
      return Stream.empty();
    }
    return view.history().stream()
        .filter(entry -> entry.sequence() == corrected.sequence() && isSupersededDecision(entry))
        .flatMap(this::completedAfter)
        .filter(step -> step.sequence().orElseThrow() < withdrawal.sequence());
  }

  private boolean isSupersededDecision(JournalEntry entry) {
    Optional<String> option = ReviewJournalIndex.decidedOption(entry.event());
    return option.isPresent() && !status(entry).flatMap(StepStatus::outcome).equals(option);
  }

  private Optional<StepStatus> status(JournalEntry entry) {
    return ReviewStepKey.from(entry.event())
        .flatMap(key -> view.assessment().step(key.review(), key.step()));
  }

  private Stream<StepStatus> completedAfter(JournalEntry entry) {
    return ReviewStepKey.from(entry.event()).stream()
        .filter(key -> view.reads(key.review()))
        .flatMap(
            key ->
                view.assessment().review(key.review()).stream()
                    .flatMap(review -> following(review, key.step())))
        .filter(
            step -> step.sequence().filter(sequence -> sequence > entry.sequence()).isPresent());
  }

  private static Stream<StepStatus> following(ReviewStatus review, String first) {
    Set<String> reached = new HashSet<>(Set.of(first));
    boolean grew = true;
    while (grew) {
      grew = false;
      for (StepStatus status : review.steps()) {
        if (StepGraph.links(status.step()).stream()
            .anyMatch(link -> reached.contains(link.step()))) {
          grew |= reached.add(status.step().id());
        }
      }
    }
    reached.remove(first);
    return review.stepsAsDrawn().stream().filter(status -> reached.contains(status.step().id()));
  }
}
