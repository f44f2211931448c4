package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PastStep;
import org.candour.engine.commission.Commission;
import org.candour.engine.validation.Journal;

/**
 * A reviewer who was appointed outside the service, and has yet to be given access.
 *
 * @param name empty if it was not given, or has been erased
 */
public record UninvitedReviewer(String name) {
  public static Optional<UninvitedReviewer> of(ReviewStatus review, List<JournalEntry> journal) {
    return review
        .type()
        .appointingStep()
        .flatMap(step -> review.step(step.id()))
        .filter(StepStatus::doneOutside)
        .filter(step -> Commission.in(journal, review.review()).engagements().isEmpty())
        .map(step -> new UninvitedReviewer(nameIn(step, journal)));
  }

  private static String nameIn(StepStatus step, List<JournalEntry> journal) {
    return step.sequence()
        .flatMap(Journal.of(journal)::find)
        .map(entry -> entry.event().answers().get(PastStep.APPOINTEE))
        .filter(name -> name.open() instanceof Value.Text)
        .map(Value::displayText)
        .orElse("");
  }
}
