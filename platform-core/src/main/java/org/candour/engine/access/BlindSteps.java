package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.Journal;

/**
 * Steps that are taken blind to each other. The owner of one sees nothing of the other, or of what
 * is derived from it, until both have been taken. A person who owns both sees both, as does the
 * business unit.
 */
record BlindSteps(CaseReader reader, Assessment whole) {
  /** Whether a review has a pair of blind steps that is still incomplete. */
  static boolean pendingIn(ReviewStatus review) {
    return !review.type().blind().isEmpty()
        && review.steps().stream().anyMatch(step -> awaited(review, step).findAny().isPresent());
  }

  private static Stream<StepStatus> awaited(ReviewStatus review, StepStatus step) {
    return review.type().blind().getOrDefault(step.step().id(), Set.of()).stream()
        .flatMap(other -> review.step(other).stream())
        .filter(other -> !revealed(step, other));
  }

  /** Whether both have been taken, or one of them never will be. */
  private static boolean revealed(StepStatus step, StepStatus other) {
    return (step.state() == State.MET && other.state() == State.MET)
        || step.state() == State.NOT_ASKED
        || other.state() == State.NOT_ASKED;
  }

  /** The steps that are hidden from the reader, whether or not they have been taken. */
  List<HiddenStep> hidden() {
    return whole.reviews().stream()
        .filter(review -> !review.type().blind().isEmpty() && !reader.inBusinessUnit())
        .flatMap(this::hidden)
        .toList();
  }

  private Stream<HiddenStep> hidden(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> reader.holds(step.step().owner(), review))
        .flatMap(
            step ->
                awaited(review, step)
                    .filter(other -> !reader.owns(review, other))
                    .map(other -> hidden(review, step.step(), other.step())));
  }

  private static HiddenStep hidden(ReviewStatus review, Step step, Step other) {
    String message =
        "“"
            + other.name()
            + "” will be shown to you when both it and “"
            + step.name()
            + "” have been recorded.";
    return new HiddenStep(review.review(), other, Reason.of(step.rule(), message));
  }

  /** The journal without the hidden steps and everything that follows from them. */
  Journal without(List<HiddenStep> hidden, Journal journal) {
    Derived derived = new Derived(withLaterSteps(hidden));
    List<JournalEntry> visible = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (derived.includes(entry.event())
          || (derived.mayBeQuotedBy(entry.event()) && !reader.wrote(entry))) {
        derived.add(entry);
      } else {
        visible.add(entry);
      }
    }
    return Journal.of(visible);
  }

  /** Which later step was taken reveals the outcome of the hidden one. */
  private Set<ReviewStepKey> withLaterSteps(List<HiddenStep> hidden) {
    Set<ReviewStepKey> steps = new HashSet<>();
    for (HiddenStep unseen : hidden) {
      ReviewStatus review = whole.review(unseen.review()).orElseThrow();
      steps.add(new ReviewStepKey(unseen.review(), unseen.step().id()));
      review.type().steps().stream()
          .filter(step -> review.type().precedes(unseen.step().id(), step.id()))
          .filter(
              step -> step.owner() instanceof Owner.ByAgency || !reader.holds(step.owner(), review))
          .forEach(step -> steps.add(new ReviewStepKey(unseen.review(), step.id())));
    }
    return steps;
  }

  /** What has been found to derive from the hidden steps, while the journal is read in order. */
  private static final class Derived {
    private final Set<ReviewStepKey> steps;
    private final Set<Long> sequences = new HashSet<>();
    private final Set<String> recommendations = new HashSet<>();
    private final Set<String> actions = new HashSet<>();

    Derived(Set<ReviewStepKey> steps) {
      this.steps = steps;
    }

    void add(JournalEntry entry) {
      sequences.add(entry.sequence());
      if (entry.event() instanceof Recommended recommended) {
        recommendations.add(recommended.recommendation());
      } else if (entry.event() instanceof ActionAgreed agreed) {
        actions.add(agreed.action());
        steps.add(
            new ReviewStepKey(agreed.review(), agreed.action())); // its files are attached here
      }
    }

    boolean includes(JournalEvent event) {
      if (event instanceof Recommended recommended) {
        return isHidden(recommended.review(), recommended.step());
      }
      if (event instanceof ActionAgreed agreed) {
        return isHidden(agreed.review(), agreed.step())
            || agreed.recommendation().filter(recommendations::contains).isPresent();
      }
      if (event instanceof ActionPlanEvent.RecommendationAnswered answered) {
        return recommendations.contains(answered.recommendation());
      }
      if (event instanceof ActionEvent update) {
        return actions.contains(update.action());
      }
      if (event instanceof ActionsReminded reminder) {
        return reminder.actions().stream().anyMatch(actions::contains);
      }
      if (event instanceof AgenciesAsked asked) {
        return isHidden(asked.review(), Optional.of(asked.step()));
      }
      if (event instanceof ChallengeAnswered answer) {
        return sequences.contains(answer.sequence());
      }
      Optional<ReviewStepKey> step =
          event instanceof FileAttached file ? file.of() : ReviewStepKey.from(event);
      return step.filter(steps::contains).isPresent()
          || ReviewJournalIndex.targetEntry(event).filter(sequences::contains).isPresent();
    }

    /** Once the other side has acted, text that names no step of its own may repeat its view. */
    boolean mayBeQuotedBy(JournalEvent event) {
      return !sequences.isEmpty() && EventTraits.of(event).mayQuote() && !namesItsStep(event);
    }

    private static boolean namesItsStep(JournalEvent event) {
      return event instanceof AgencyEvent.AgenciesAsked
          || (event instanceof Recommended recommended && recommended.step().isPresent())
          || (event instanceof ActionAgreed agreed && agreed.step().isPresent())
          || (event instanceof FileAttached file && file.of().isPresent());
    }

    private boolean isHidden(String review, Optional<String> step) {
      return step.filter(id -> steps.contains(new ReviewStepKey(review, id))).isPresent();
    }
  }
}
