package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import org.candour.form.Option;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Choice;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Paper;
import org.candour.pathway.Step;
import org.candour.time.When;

/**
 * An entry that a paper is compiled from.
 *
 * @param place the entry's sequence number
 * @param step the step id, or {@code referral} for the referral
 * @param agency the agency that gave it, if each involved agency owes one
 * @param cameTo the label of the chosen answer, option or outcome
 * @param lines its answers as text, in question order
 */
public record Drawn(
    long place,
    String step,
    String stepName,
    Optional<String> agency,
    When happened,
    Optional<String> cameTo,
    List<Line> lines) {
  public Drawn {
    lines = List.copyOf(lines);
  }

  /**
   * A question and its answer, as text.
   *
   * @param entries the rows of a chronology, for which the text gives only the count
   */
  public record Line(String label, String words, Optional<Merged> entries) {
    /** Creates a line whose text is the complete answer. */
    public Line(String label, String words) {
      this(label, words, Optional.empty());
    }
  }

  static Optional<String> reviewOf(Happening what) {
    if (what instanceof StepDone done) {
      return Optional.of(done.review());
    }
    if (what instanceof DecisionMade made) {
      return Optional.of(made.review());
    }
    if (what instanceof DisagreementSettled settled) {
      return Optional.of(settled.review());
    }
    return what instanceof EndorsementGiven given
        ? Optional.of(given.review())
        : what instanceof ReviewOpened opened ? Optional.of(opened.review()) : Optional.empty();
  }

  static Optional<String> stepOf(Happening what) {
    if (what instanceof StepDone done) {
      return Optional.of(done.step());
    }
    if (what instanceof DecisionMade made) {
      return Optional.of(made.step());
    }
    if (what instanceof DisagreementSettled settled) {
      return Optional.of(settled.step());
    }
    return what instanceof EndorsementGiven given
        ? Optional.of(given.step())
        : what instanceof ReviewOpened ? Optional.of(Paper.REFERRAL) : Optional.empty();
  }

  /** Returns the step's label for the chosen answer, option or outcome. */
  static Optional<String> cameTo(Happening what, Optional<Step> step) {
    if (what instanceof StepDone done && step.orElse(null) instanceof Step.Obligation duty) {
      return done.answer()
          .flatMap(id -> duty.answers().stream().filter(o -> o.id().equals(id)).findFirst())
          .map(Option::label);
    }
    if (step.orElse(null) instanceof Step.Decision decision) {
      Optional<String> option =
          what instanceof DecisionMade made
              ? Optional.of(made.option())
              : what instanceof DisagreementSettled settled
                  ? Optional.of(settled.option())
                  : Optional.empty();
      return option.flatMap(decision::option).map(Choice::label);
    }
    return what instanceof EndorsementGiven given
            && step.orElse(null) instanceof Step.Endorsement endorsement
        ? endorsement.outcome(given.outcome()).map(EndorsementOutcome::label)
        : Optional.empty();
  }

  static Optional<String> agencyOf(Happening what) {
    if (what instanceof StepDone done) {
      return done.agency();
    }
    return what instanceof ReviewOpened opened ? Optional.of(opened.agency()) : Optional.empty();
  }
}
