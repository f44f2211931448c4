package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.referrals.CaseReferral;

/**
 * An entry that a paper is compiled from.
 *
 * @param sequence the entry's sequence number
 * @param step the step id, or {@code referral} for the referral
 * @param agency the agency that gave it, if each involved agency owes one
 * @param undated whether its date is unknown, so that {@code happened} is the earliest possible
 * @param outcome the label of the chosen answer, option or outcome
 * @param lines its answers as text, in question order
 * @param referral present if the entry is one
 */
public record PaperSource(
    long sequence,
    String step,
    String stepName,
    Optional<String> agency,
    EventTime happened,
    boolean undated,
    Optional<String> outcome,
    List<Line> lines,
    Optional<CaseReferral> referral) {
  public PaperSource {
    lines = List.copyOf(lines);
  }

  /** Formats its date, or says that it has none. */
  public String when() {
    return undated ? Provenance.NO_DATE : happened.displayText();
  }

  /**
   * A question and its answer, as text.
   *
   * @param entries the rows of a chronology, for which the text gives only the count
   */
  public record Line(String label, String text, Optional<MergedTable> entries) {}

  static Optional<String> reviewOf(JournalEvent event) {
    return event instanceof ReviewOpened opened
        ? Optional.of(opened.review())
        : ReviewJournalIndex.completedBy(event).map(ReviewStepKey::review);
  }

  static Optional<String> stepOf(JournalEvent event) {
    return event instanceof ReviewOpened
        ? Optional.of(Paper.REFERRAL)
        : ReviewJournalIndex.completedBy(event).map(ReviewStepKey::step);
  }

  /** Returns the step's label for the chosen answer, option or outcome. */
  static Optional<String> outcome(JournalEvent event, Optional<Step> step) {
    if (event instanceof StepDone done && step.orElse(null) instanceof Step.Obligation duty) {
      return done.answer()
          .flatMap(id -> duty.answers().stream().filter(o -> o.id().equals(id)).findFirst())
          .map(Option::label);
    }
    if (step.orElse(null) instanceof Step.Decision decision) {
      return ReviewJournalIndex.decidedOption(event)
          .flatMap(decision::option)
          .map(DecisionOption::label);
    }
    return event instanceof EndorsementGiven given
            && step.orElse(null) instanceof Step.Endorsement endorsement
        ? endorsement.outcome(given.outcome()).map(EndorsementOutcome::label)
        : Optional.empty();
  }

  static Optional<String> agencyOf(JournalEvent event) {
    if (event instanceof StepDone done) {
      return done.agency();
    }
    if (event instanceof QuestionEvent.QuestionReplied reply) {
      return Optional.of(reply.agency());
    }
    return event instanceof ReviewOpened opened ? Optional.of(opened.agency()) : Optional.empty();
  }
}
