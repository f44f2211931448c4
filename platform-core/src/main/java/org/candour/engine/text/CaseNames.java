package org.candour.engine.text;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;

/**
 * Resolves the ids in a case's entries to display names.
 *
 * @param entryFramework the framework version the entry was validated against, whose names are
 *     used; if empty, the case's current version is used
 */
record CaseNames(
    Framework framework,
    Assessment assessment,
    Optional<Framework> entryFramework,
    List<JournalEntry> history,
    Function<PersonId, String> people) {
  String person(PersonId person) {
    return people.apply(person);
  }

  /** Returns the day on which an entry happened, if the reader can see it. */
  Optional<LocalDate> dayOf(long sequence) {
    return Journal.of(history).find(sequence).map(entry -> entry.happened().day());
  }

  Optional<ReviewStatus> review(String id) {
    return assessment.review(id);
  }

  Optional<Step> findStep(String review, String step) {
    Optional<ReviewType> type = review(review).map(ReviewStatus::type);
    return type.flatMap(reviewType -> entryFramework.flatMap(f -> f.pathway(reviewType.id())))
        .flatMap(reviewType -> reviewType.step(step))
        .or(() -> type.flatMap(reviewType -> reviewType.step(step)));
  }

  String step(String review, String step) {
    return findStep(review, step).map(Step::name).orElse(step);
  }

  /** Returns the name of a step that has been completed. */
  String completedStep(String review, String step) {
    return findStep(review, step).map(Step::doneName).orElse(step);
  }

  /** Returns the label of an option, outcome or answer. */
  String choice(String review, String step, String id) {
    return findStep(review, step).flatMap(s -> label(s, id)).orElse(id);
  }

  private static Optional<String> label(Step step, String id) {
    if (step instanceof Step.Decision decision) {
      return decision.option(id).map(o -> o.label());
    }
    if (step instanceof Step.Endorsement endorsement) {
      return endorsement.outcome(id).map(o -> o.label());
    }
    return ((Step.Obligation) step)
        .answers().stream().filter(o -> o.id().equals(id)).map(o -> o.label()).findFirst();
  }
}
