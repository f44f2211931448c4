package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the entries that complete a duty under its other name, where a review's duty is the same as
 * one of the case.
 *
 * <p>An integration may record one notice under both names. Each duty then keeps its own entry, so
 * that the two are not taken for a first and a second notice.
 */
record SharedDuties(CaseJournalIndex index, FrameworkHistory frameworks) {
  /** The duties of a review type that are the same as a case duty. */
  private record Aliases(List<Step> steps) {}

  /** Adds those entries to the index of the case's duties, and of each review. */
  void link(ReviewJournalIndex ofCase) {
    for (ReviewJournalIndex review : index.reviews()) {
      aliases(review)
          .forEach(step -> copy(review.of(step.id()), ofCase, step.sameAs().orElseThrow()));
    }
    for (ReviewJournalIndex review : index.reviews()) {
      aliases(review)
          .forEach(step -> copy(ofCase.of(step.sameAs().orElseThrow()), review, step.id()));
    }
  }

  private List<Step> aliases(ReviewJournalIndex review) {
    return frameworks
        .version(review.version())
        .flatMap(framework -> framework.pathway(review.type()))
        .map(type -> type.derivedFromSteps(Aliases.class, () -> aliasesIn(type)).steps())
        .orElse(List.of());
  }

  private static Aliases aliasesIn(ReviewType type) {
    return new Aliases(type.steps().stream().filter(step -> step.sameAs().isPresent()).toList());
  }

  private void copy(List<KnownEntry> entries, ReviewJournalIndex to, String step) {
    for (KnownEntry entry : entries) {
      if (isCompletion(entry)
          && to.of(step).stream()
              .filter(SharedDuties::isCompletion)
              .noneMatch(own -> coverage(own).equals(coverage(entry)))) {
        to.share(step, entry);
      }
    }
  }

  private static boolean isCompletion(KnownEntry entry) {
    return entry.event() instanceof ProgressEvent.StepDone;
  }

  private record Covered(
      String subject,
      boolean died,
      Optional<DeathHistory.LaterDeath> death,
      Set<String> laterDates) {}

  /**
   * Returns the subjects when a notice was recorded, whether each had died, and what came after its
   * date.
   */
  private List<Covered> coverage(KnownEntry notice) {
    DeathHistory deaths = index.deaths();
    long after = notice.sequence() + 1;
    return deaths.subjectsBefore(after).keySet().stream()
        .map(
            subject ->
                new Covered(
                    subject,
                    deaths.hadDied(subject, after)
                        && deaths
                            .laterDeath(subject, after)
                            .filter(death -> death.follows(notice))
                            .isEmpty(),
                    deaths.laterDeath(subject, after).filter(death -> !death.follows(notice)),
                    deaths.datesAfter(notice, subject)))
        .toList();
  }
}
